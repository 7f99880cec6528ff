#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstring>

#include "base/encoding.h"
#include "base/hash_many.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "ledger/merkle/hash.h"

namespace symbolon::ledger {
namespace {

constexpr size_t kEncodedTagSize = 2 + 32;

// A leaf of one of the two trees, with the byte 0 that RFC 6962 puts before leaves. Thousands
// are hashed for each batch, by every node and in every audit.
template <size_t kContent>
class LeafBuffer {
 public:
  void Begin(std::string_view tag, uint32_t position) {
    std::memset(bytes_, 0, 1 + kTagSize);
    std::memcpy(bytes_ + 1, tag.data(), tag.size());
    size_ = 1 + kTagSize;
    for (int shift = 24; shift >= 0; shift -= 8) Add(static_cast<char>(position >> shift));
  }
  void Add(char byte) { bytes_[size_++] = byte; }
  void Add(ByteView bytes) {
    std::memcpy(bytes_ + size_, bytes.data(), bytes.size());
    size_ += bytes.size();
  }
  ByteView view() const { return {bytes_, size_}; }

 private:
  static constexpr size_t kTagSize = 16;
  char bytes_[1 + kTagSize + 4 + kContent];  // filled as far as size_ says
  size_t size_ = 0;
};

// What is wrong with a list of tags, or nullptr.
const char* FaultOfTags(std::span<const LookupTag> tags) {
  if (tags.size() > kMaxTagsPerPosition) return "more tags than one position may have";
  size_t of_profile = 0;
  for (size_t i = 0; i < tags.size(); ++i) {
    if (i > 0 && !(tags[i - 1] < tags[i])) return "tags are not sorted, or one is repeated";
    of_profile = i > 0 && tags[i].profile == tags[i - 1].profile ? of_profile + 1 : 1;
    if (of_profile > kMaxTagsPerProfile) return "more tags of one profile than a position may have";
  }
  return nullptr;
}

// Pairs neighbours, in place, until one hash is left. The last one of an odd number moves up as it is.
Digest RootOf(std::span<Digest> hashes) {
  while (hashes.size() > 1) hashes = HashLevel(hashes);
  return hashes.empty() ? EmptyRoot() : hashes[0];
}

// Overwrites the hashes. Groups are aligned, so whole levels can be hashed at once.
std::vector<Digest> ReduceToGroupRoots(std::span<Digest> hashes) {
  for (size_t width = 1; width < kBatchGroupSize; width *= 2) hashes = HashLevel(hashes);
  return {hashes.begin(), hashes.end()};
}

template <typename Leaf, typename Fill>
std::vector<Digest> GroupRootsOf(size_t count, Fill fill) {
  constexpr size_t kAtOnce = 128;
  std::vector<Digest> hashes(count);
  std::vector<Leaf> leaves(std::min(count, kAtOnce));
  std::array<ByteView, kAtOnce> inputs;
  for (size_t first = 0; first < count; first += kAtOnce) {
    const size_t size = std::min(kAtOnce, count - first);
    for (size_t i = 0; i < size; ++i) inputs[i] = fill(static_cast<uint32_t>(first + i), leaves[i]);
    Sha256Many(std::span(inputs).first(size), std::span(hashes).subspan(first, size));
  }
  return ReduceToGroupRoots(hashes);
}

using CommitmentLeaf = LeafBuffer<sizeof(Digest)>;
using TagLeaf = LeafBuffer<1 + kMaxTagsPerPosition * kEncodedTagSize>;

ByteView WriteCommitmentLeaf(uint32_t position, const Digest& commitment, CommitmentLeaf& leaf) {
  leaf.Begin(labels::kCommitmentLeaf, position);
  leaf.Add(View(commitment));
  return leaf.view();
}

// At most kMaxTagsPerPosition.
ByteView WriteTagLeaf(uint32_t position, std::span<const LookupTag> sorted_tags, TagLeaf& leaf) {
  leaf.Begin(labels::kTagLeaf, position);
  leaf.Add(static_cast<char>(sorted_tags.size()));
  for (const LookupTag& tag : sorted_tags) {
    leaf.Add(static_cast<char>(tag.profile >> 8));
    leaf.Add(static_cast<char>(tag.profile));
    leaf.Add(View(tag.tag));
  }
  return leaf.view();
}

}  // namespace

std::vector<Digest> GroupRoots(std::span<const Digest> hashes) {
  std::vector<Digest> roots(hashes.begin(), hashes.end());
  return ReduceToGroupRoots(roots);
}

void WriteTags(std::span<const LookupTag> tags, Writer& out) {
  out.U8(static_cast<uint8_t>(tags.size()));
  for (const LookupTag& tag : tags) out.U16(tag.profile).Fixed(tag.tag);
}

void ReadTags(Reader& in, std::vector<LookupTag>& tags) {
  const uint8_t count = in.U8("tag list");
  if (in.ok() && count > kMaxTagsPerPosition) in.Fail("tag list", "more tags than one position may have");
  if (!in.ok()) return;
  const ByteView list = in.Raw(count * kEncodedTagSize, "tag list");
  const size_t start = tags.size();
  for (size_t at = 0; at < list.size(); at += kEncodedTagSize) {
    LookupTag& tag = tags.emplace_back();
    tag.profile = static_cast<uint16_t>(Data(list)[at] << 8 | Data(list)[at + 1]);
    std::memcpy(tag.tag.data(), list.data() + at + 2, sizeof tag.tag);
  }
  const char* fault = FaultOfTags(std::span(tags).subspan(start));
  if (in.ok() && fault != nullptr) in.Fail("tag list", fault);
}

absl::StatusOr<TagLists> TagLists::Make(std::vector<std::vector<LookupTag>> lists) {
  TagLists all;
  for (std::vector<LookupTag>& list : lists) {
    std::sort(list.begin(), list.end());
    if (const char* fault = FaultOfTags(list); fault != nullptr) {
      return absl::InvalidArgumentError(fmt::format("tag list at position {}: {}", all.size(), fault));
    }
    all.tags_.insert(all.tags_.end(), list.begin(), list.end());
    all.ends_.push_back(static_cast<uint32_t>(all.tags_.size()));
  }
  all.Hash();
  return all;
}

TagLists TagLists::Read(Reader& in, uint32_t count) {
  TagLists all;
  if (!in.CanHold(count, 1, "tag lists")) return all;
  all.tags_.reserve(in.remaining() / kEncodedTagSize);
  all.ends_.reserve(count);
  for (uint32_t i = 0; i < count && in.ok(); ++i) {
    ReadTags(in, all.tags_);
    all.ends_.push_back(static_cast<uint32_t>(all.tags_.size()));
  }
  if (in.ok()) all.Hash();
  return all;
}

void TagLists::Write(Writer& out) const {
  for (uint32_t i = 0; i < size(); ++i) WriteTags(at(i), out);
}

std::span<const LookupTag> TagLists::at(uint32_t position) const {
  const uint32_t start = position == 0 ? 0 : ends_[position - 1];
  return std::span(tags_).subspan(start, ends_[position] - start);
}

void TagLists::Hash() {
  groups_ = GroupRootsOf<TagLeaf>(ends_.size(),
                                  [&](uint32_t i, TagLeaf& leaf) { return WriteTagLeaf(i, at(i), leaf); });
}

BatchBody::BatchBody(std::vector<Digest> commitments) : commitments_(std::move(commitments)) {
  commitment_groups_ = GroupRootsOf<CommitmentLeaf>(
      commitments_.size(),
      [&](uint32_t i, CommitmentLeaf& leaf) { return WriteCommitmentLeaf(i, commitments_[i], leaf); });
}

absl::StatusOr<BatchBody> BatchBody::WithTags(std::vector<Digest> commitments,
                                              std::vector<std::vector<LookupTag>> tags) {
  if (tags.size() != commitments.size()) {
    return absl::InvalidArgumentError(
        fmt::format("batch body: {} commitments but {} tag lists: give each position one list",
                    commitments.size(), tags.size()));
  }
  BatchBody body(std::move(commitments));
  ASSIGN_OR_RETURN(body.tags_, TagLists::Make(std::move(tags)));
  return body;
}

std::span<const LookupTag> BatchBody::tags(uint32_t position) const {
  return has_tags() ? tags_.at(position) : std::span<const LookupTag>();
}

Bytes EncodeBatchBody(const BatchBody& body) {
  Writer out;
  for (const Digest& commitment : body.commitments()) out.Fixed(commitment);
  body.all_tags().Write(out);
  return out.Take();
}

absl::StatusOr<BatchBody> DecodeBatchBody(ByteView bytes, uint32_t count, bool has_tags) {
  Reader in(bytes, "batch body");
  if (count == 0 || count > kMaxBatchCount) in.Fail("count", "out of range");
  const ByteView all = in.ok() ? in.Raw(count * sizeof(Digest), "commitments") : ByteView();
  std::vector<Digest> commitments(all.size() / sizeof(Digest));
  if (!all.empty()) std::memcpy(commitments.data(), all.data(), all.size());
  BatchBody body(std::move(commitments));
  if (has_tags) body.tags_ = TagLists::Read(in, count);
  if (absl::Status end = in.ExpectEnd(); !end.ok()) return end;
  return body;
}

Digest CommitmentLeafHash(uint32_t position, const Digest& commitment) {
  CommitmentLeaf leaf;
  return Sha256(WriteCommitmentLeaf(position, commitment, leaf));
}

Digest TagLeafHash(uint32_t position, std::span<const LookupTag> sorted_tags) {
  if (sorted_tags.size() > kMaxTagsPerPosition) return {};
  TagLeaf leaf;
  return Sha256(WriteTagLeaf(position, sorted_tags, leaf));
}

Digest CommitmentRoot(const BatchBody& body) {
  std::vector<Digest> groups = body.commitment_groups();
  return RootOf(groups);
}

Digest TagRoot(const TagLists& lists) {
  std::vector<Digest> groups = lists.groups();
  return groups.empty() ? Digest{} : RootOf(groups);
}

Digest TagRoot(const BatchBody& body) {
  return TagRoot(body.all_tags());
}

Verdict CheckBatchBody(const BatchHeader& header, ByteView bytes, std::optional<BatchBody>* body) {
  absl::StatusOr<BatchBody> decoded = DecodeBatchBody(bytes, header.count, header.has_tags());
  if (!decoded.ok()) return Verdict::kMalformedBody;
  if (CommitmentRoot(*decoded) != header.commitment_root) return Verdict::kCommitmentRootMismatch;
  if (TagRoot(*decoded) != header.tag_root) return Verdict::kTagRootMismatch;
  if (body != nullptr) *body = *std::move(decoded);
  return Verdict::kAccepted;
}

}  // namespace symbolon::ledger
