#include "storage/ledger/body_proof.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "ledger/merkle/hash.h"
#include "storage/disk/database.h"
#include "storage/keys.h"

namespace symbolon::storage {
namespace {

using ledger::LookupTag;

std::string TileName(const BodyPosition& at, BodyTree tree, uint8_t level, uint32_t tile) {
  return fmt::format("entry {}: tile (level {}, {}) of its {} tree", at.entry_index, level, tile,
                     tree == BodyTree::kTags ? "tag" : "commitment");
}

absl::StatusOr<Bytes> ReadBodyTile(const Store& store, const BodyPosition& at, BodyTree tree, uint8_t level,
                                   uint32_t tile) {
  Bytes value;
  const Bytes key = EncodeBodyKey({at.entry_index, tree, level, tile});
  const absl::Status status = level == 0 ? store.log().Get(Family::kBodies, key, &value)
                                         : store.ledger().Get(Family::kBodyHashes, key, &value);
  if (absl::IsNotFound(status)) return absl::NotFoundError(TileName(at, tree, level, tile) + " is missing");
  if (!status.ok()) return Annotate(status, TileName(at, tree, level, tile));
  return value;
}

// How many items tile `tile` of a level has when the level has `items`.
uint32_t WidthOf(uint32_t items, uint32_t tile) {
  return std::min(kBodyTileWidth, items - tile * kBodyTileWidth);
}

// Empty unless the bytes are so many hashes.
std::vector<Digest> SplitDigests(ByteView bytes, uint32_t count) {
  std::vector<Digest> out(count);
  if (bytes.size() != count * sizeof(Digest)) return {};
  std::memcpy(out.data(), bytes.data(), bytes.size());
  return out;
}

absl::StatusOr<std::vector<Digest>> ReadUpperTile(const Store& store, const BodyPosition& at, BodyTree tree,
                                                  uint8_t level, uint32_t tile, uint32_t width) {
  absl::StatusOr<Bytes> bytes = ReadBodyTile(store, at, tree, level, tile);
  if (absl::IsNotFound(bytes.status())) return absl::DataLossError(bytes.status().message());
  RETURN_IF_ERROR(bytes.status());
  std::vector<Digest> hashes = SplitDigests(*bytes, width);
  if (!hashes.empty()) return hashes;
  return absl::DataLossError(fmt::format("{} has not {} hashes", TileName(at, tree, level, tile), width));
}

// The hashes of neighbouring tiles of the commitment tree, from item `first` of the level on.
absl::StatusOr<std::vector<Digest>> ReadRun(const Store& store, uint64_t entry_index, uint8_t level,
                                            uint32_t first, uint32_t count) {
  std::vector<Bytes> keys;
  for (uint32_t item = first; item < first + count; item += kBodyTileWidth)
    keys.push_back(EncodeBodyKey({entry_index, BodyTree::kCommitments, level, item / kBodyTileWidth}));
  const Database& database = level == 0 ? store.log() : store.ledger();
  Bytes bytes;
  const absl::Status status =
      database.GetJoined(level == 0 ? Family::kBodies : Family::kBodyHashes, keys, &bytes);
  if (absl::IsAborted(status)) return status;  // MemoryOnly: too frequent to be put into words
  if (status.ok() && bytes.size() == count * sizeof(Digest)) return SplitDigests(bytes, count);
  const std::string name = TileName({entry_index}, BodyTree::kCommitments, level, first / kBodyTileWidth);
  if (!status.ok() && !absl::IsNotFound(status)) return Annotate(status, name);
  return database.Damaged(name + ", or one behind it, is missing or has another length");
}

void MoveUp(std::vector<Digest>& hashes) {
  hashes.resize(ledger::HashLevel(hashes).size());
}

// The path of one hash in the small tree over a tile, nearest sibling first.
void AppendPath(std::vector<Digest> hashes, uint32_t index, std::vector<Digest>* path) {
  for (; hashes.size() > 1; index /= 2) {
    if ((index ^ 1) < hashes.size()) path->push_back(hashes[index ^ 1]);
    MoveUp(hashes);
  }
}

// Path of `position` from the hashes of the leaves of its level-0 tile up through the stored upper tiles.
absl::StatusOr<std::vector<Digest>> PathFrom(const Store& store, const BodyPosition& at, BodyTree tree,
                                             std::vector<Digest> leaf_hashes) {
  std::vector<Digest> path;
  path.reserve(12);
  AppendPath(std::move(leaf_hashes), at.position % kBodyTileWidth, &path);
  uint32_t items = at.count;
  uint32_t position = at.position;
  for (uint8_t level = kBodyTileBits; items > kBodyTileWidth; level += kBodyTileBits) {
    items = (items + kBodyTileWidth - 1) / kBodyTileWidth;
    position /= kBodyTileWidth;
    const uint32_t tile = position / kBodyTileWidth;
    ASSIGN_OR_RETURN(std::vector<Digest> hashes,
                     ReadUpperTile(store, at, tree, level, tile, WidthOf(items, tile)));
    AppendPath(std::move(hashes), position % kBodyTileWidth, &path);
  }
  return path;
}

absl::StatusOr<std::vector<LookupTag>> DecodeTagList(ByteView bytes) {
  Reader r(bytes, "tag list");
  const uint8_t count = r.U8("count");
  if (count > ledger::kMaxTagsPerPosition) r.Fail("count", "more tags than one position may have");
  std::vector<LookupTag> tags;
  for (uint8_t i = 0; i < count && r.ok(); ++i) {
    LookupTag& tag = tags.emplace_back();
    tag.profile = r.U16("profile");
    tag.tag = r.Fixed32("tag");
  }
  RETURN_IF_ERROR(r.ExpectEnd());
  return tags;
}

}  // namespace

absl::StatusOr<UpperHashes> ReadUpperHashes(const Store& store, uint64_t entry_index, uint32_t count,
                                            uint32_t group_size) {
  UpperHashes upper{group_size, {}, {}};
  if (count <= kBodyTileWidth) return upper;
  ASSIGN_OR_RETURN(std::vector<Digest> hashes, ReadRun(store, entry_index, kBodyTileBits, 0,
                                                       (count + kBodyTileWidth - 1) / kBodyTileWidth));
  for (uint32_t size = kBodyTileWidth; size < kLargestGroup; size *= 2) {
    if (size == group_size) upper.groups = hashes;
    MoveUp(hashes);
  }
  upper.top = hashes;  // a copy has no spare capacity
  return upper;
}

absl::StatusOr<Digest> ReadCommitment(const Store& store, const BodyPosition& at, const UpperHashes& upper,
                                      std::vector<Digest>* path) {
  const uint32_t size = upper.group_size;
  const uint32_t group = at.position / size;
  const uint32_t first = group * size;
  ASSIGN_OR_RETURN(std::vector<Digest> leaves,
                   ReadRun(store, at.entry_index, 0, first, std::min(size, at.count - first)));
  const Digest commitment = leaves[at.position - first];
  for (uint32_t i = 0; i < leaves.size(); ++i) leaves[i] = ledger::CommitmentLeafHash(first + i, leaves[i]);
  AppendPath(std::move(leaves), at.position - first, path);
  if (!upper.groups.empty()) {
    const uint32_t neighbours = kLargestGroup / size;
    const auto begin = upper.groups.begin() + (group - group % neighbours);
    const auto end = begin + std::min<ptrdiff_t>(neighbours, upper.groups.end() - begin);
    AppendPath({begin, end}, group % neighbours, path);
  }
  AppendPath(upper.top, at.position / kLargestGroup, path);
  return commitment;
}

absl::StatusOr<std::vector<LookupTag>> ReadTags(const Store& store, const BodyPosition& at,
                                                std::vector<Digest>* path) {
  const uint32_t tile = at.position / kBodyTileWidth;
  ASSIGN_OR_RETURN(const Bytes bytes, ReadBodyTile(store, at, BodyTree::kTags, 0, tile));
  const auto lists = SplitTagTile(bytes);
  const absl::Status damaged =
      absl::DataLossError(TileName(at, BodyTree::kTags, 0, tile) + " cannot be read");
  if (!lists || lists->size() != WidthOf(at.count, tile)) return damaged;

  std::vector<LookupTag> wanted;
  std::vector<Digest> leaves;
  for (uint32_t i = 0; i < lists->size(); ++i) {
    absl::StatusOr<std::vector<LookupTag>> tags = DecodeTagList((*lists)[i]);
    if (!tags.ok()) return damaged;
    if (path != nullptr) leaves.push_back(ledger::TagLeafHash(tile * kBodyTileWidth + i, *tags));
    if (i == at.position % kBodyTileWidth) wanted = *std::move(tags);
  }
  if (path != nullptr) {
    ASSIGN_OR_RETURN(*path, PathFrom(store, at, BodyTree::kTags, std::move(leaves)));
  }
  return wanted;
}

}  // namespace symbolon::storage
