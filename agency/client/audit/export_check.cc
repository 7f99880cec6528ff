#include "client/audit/export_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "client/audit/cosigned_checkpoints.h"
#include "client/audit/export_writer.h"
#include "ledger/checkpoint/checkpoint.h"
#include "ledger/entries/entry_header.h"
#include "ledger/merkle/compact_range.h"

namespace symbolon {
namespace {

constexpr char kAltered[] = "was altered";

// Hands over every leaf hash, in order.
absl::Status ForEachLeaf(const ExportReader& reader, uint64_t size,
                         const std::function<absl::Status(const Digest&)>& take) {
  for (uint64_t tile = 0; tile * ledger::kTileWidth < size; ++tile) {
    ASSIGN_OR_RETURN(const std::vector<Digest> leaves, reader.ReadTile({0, tile}, size));
    for (const Digest& leaf : leaves) RETURN_IF_ERROR(take(leaf));
  }
  return absl::OkStatus();
}

// Compares with the file of this name. `entries_of` tells which entries a byte of it is about.
template <typename EntriesOf>
void Compare(const std::string& folder, const std::string& name, ByteView expected, EntriesOf entries_of,
             std::vector<WrongFile>& wrong) {
  const absl::StatusOr<Bytes> found = ReadExportFile(std::filesystem::path(folder) / name, expected.size());
  if (wrong.size() == kMostFilesNamed || (found.ok() && *found == expected)) return;
  const ByteView is = found.ok() ? ByteView(*found) : ByteView();
  const size_t at = std::mismatch(is.begin(), is.end(), expected.begin()).first - is.begin();
  const auto [first, last] = entries_of(at);
  wrong.push_back({name, first, last, absl::IsNotFound(found.status()) ? "is missing" : kAltered});
}

// The lowest level was compared entry by entry.
absl::Status CheckUpperTiles(const ExportReader& reader, uint64_t size, std::vector<WrongFile>& wrong) {
  TileWriter again([&](const std::string& name, ByteView bytes) {
    const ledger::TileId tile = ledger::ParseTilePath(name)->tile;
    if (tile.level == 0) return absl::OkStatus();
    const auto entries_of = [&](size_t at) {
      const uint64_t item = tile.index * ledger::kTileWidth + at / sizeof(Digest);
      const int bits = tile.level * ledger::kTileHeight;
      return std::pair((item << bits) + 1, (item + 1) << bits);
    };
    Compare(reader.folder(), name, bytes, entries_of, wrong);
    return absl::OkStatus();
  });
  RETURN_IF_ERROR(ForEachLeaf(reader, size, [&](const Digest& leaf) { return again.Add(leaf); }));
  return again.Finish();
}

absl::Status CheckMembers(ExportReader& reader, uint64_t size, const std::vector<uint64_t>& members,
                          std::vector<WrongFile>& wrong) {
  if (members.empty()) {
    // A node's web port serves an empty file in place of none.
    const auto stray = ReadExportFile(std::filesystem::path(reader.folder()) / "membership", 0);
    if (!stray.ok() && !absl::IsNotFound(stray.status())) wrong.push_back({"membership", 0, 0, kAltered});
    return absl::OkStatus();
  }
  Writer expected;
  std::vector<size_t> ends;
  for (const uint64_t index : members) {
    ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(index, size));
    ends.push_back(expected.Vec16(entry.header).bytes().size());
  }
  const auto entries_of = [&](size_t at) {
    const auto end = std::ranges::upper_bound(ends, at);
    const uint64_t index = end == ends.end() ? members.back() : members[end - ends.begin()];
    return std::pair(index, index);
  };
  Compare(reader.folder(), "membership", expected.bytes(), entries_of, wrong);
  return absl::OkStatus();
}

// Whether it says what the head says, and only nodes of the network have signed it.
bool IsCheckpointOf(const ledger::Head& head, ByteView checkpoint, const ledger::Trust& trust) {
  const std::string& origin = trust.genesis().origin;
  std::vector<ledger::VerifierKey> keys;
  const auto add = [&](std::string name, ledger::SignatureType type, const PublicKey& key) {
    auto made = ledger::VerifierKey::Make(std::move(name), type, key);
    if (made.ok()) keys.push_back(*std::move(made));
  };
  for (const auto& ref : trust.registry().nodes()) {
    add(origin, ledger::SignatureType::kEd25519, ref.node->log_key);
    add(origin + "/" + ref.node->name, ledger::SignatureType::kCosignature, ref.node->cosigning_key);
  }
  const auto note = ledger::ParseNote(checkpoint);
  return note.ok() && ledger::VerifyNote(*note, keys).ok() &&
         std::ranges::all_of(note->signatures,
                             [&](const ledger::NoteSignature& signature) {
                               return std::ranges::any_of(keys, [&](const ledger::VerifierKey& key) {
                                 return key.name() == signature.name && key.id() == signature.key_id;
                               });
                             }) &&
         note->text == ledger::FormatCheckpoint({origin, head.size, head.ledger_root});
}

bool IsOfExport(const std::string& name, uint64_t size) {
  if (name == "genesis" || name == "head" || name == "checkpoint" || name == "membership") return true;
  if (name == kCosignedFile) return true;             // `audit --witness` checks its signatures.
  if (name.starts_with("statuslists/")) return true;  // `sync --predecessor` checks their own signatures.
  if (const auto tile = ledger::ParseTilePath(name))
    return tile->width == ledger::TileWidthAt(size, tile->tile);
  const size_t slash = name.find('/');
  const auto body = ledger::ParseTileIndexPath(std::string_view(name).substr(slash + 1));
  return slash != std::string::npos && body && *body >= 1 && *body <= size && name == BodyPath(*body);
}

}  // namespace

absl::StatusOr<std::vector<WrongFile>> CheckOtherFiles(ExportReader& reader, const ledger::Trust& trust,
                                                       const ledger::Head& head,
                                                       const std::vector<uint64_t>& members,
                                                       bool with_tiles) {
  std::vector<WrongFile> wrong;
  ASSIGN_OR_RETURN(const Bytes genesis, ledger::EncodeGenesis(trust.genesis()));
  if (reader.genesis() != genesis) wrong.push_back({"genesis", 0, 0, kAltered});
  RETURN_IF_ERROR(CheckMembers(reader, head.size, members, wrong));
  if (with_tiles) RETURN_IF_ERROR(CheckUpperTiles(reader, head.size, wrong));
  if (!IsCheckpointOf(head, reader.head().checkpoint, trust))
    wrong.push_back({"checkpoint", head.size, head.size, kAltered});
  return wrong;
}

absl::StatusOr<std::vector<std::string>> UnknownFiles(const std::string& folder, uint64_t size) {
  std::set<std::string> names;
  std::error_code error;
  const std::string prefix = std::filesystem::path(folder) / "";
  for (std::filesystem::recursive_directory_iterator i(prefix, error), end; !error && i != end;
       i.increment(error)) {
    if (i->is_directory(error) && !i->is_symlink(error)) continue;
    std::string name = i->path().native().substr(prefix.size());
    if (IsOfExport(name, size)) continue;
    names.insert(std::move(name));
    if (names.size() > kMostFilesNamed) names.erase(std::prev(names.end()));
  }
  if (error) return absl::UnavailableError(folder + ": " + error.message());
  return std::vector<std::string>(names.begin(), names.end());
}

absl::StatusOr<std::string> FileNotSigned(ExportReader& reader, const ledger::Head& head, uint64_t index) {
  ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(index, head.size));
  ledger::CompactRange with_tile, with_entry;
  RETURN_IF_ERROR(ForEachLeaf(reader, head.size, [&](const Digest& leaf) {
    with_entry.Append(with_entry.size() + 1 == index ? ledger::EntryLeafHash(entry.header) : leaf);
    with_tile.Append(leaf);
    return absl::OkStatus();
  }));
  const uint64_t tile = (index - 1) / ledger::kTileWidth;
  const uint32_t width = ledger::TileWidthAt(head.size, {0, tile});
  if (with_tile.Root() == head.ledger_root) return ledger::EntriesPath(tile, width);
  if (with_entry.Root() == head.ledger_root) return ledger::TilePath({0, tile}, width);
  return std::string();
}

absl::Status FollowMembersInEntries(ExportReader& reader, ledger::Trust& trust) {
  const std::vector<uint64_t>& known = trust.membership().history;
  const uint64_t first = known.empty() ? 1 : known.back() + 1;
  // The size is only known from the head, which cannot be checked yet.
  const auto head = ledger::DecodeSignedHead(reader.head().head, trust.network());
  for (uint64_t index = first; head.ok() && index <= head->head.size; ++index) {
    const auto entry = reader.Read(index, head->head.size);
    if (!entry.ok()) break;
    // A damaged entry may only look as if it had newer rules.
    if (absl::Status rules = ledger::CheckRules(entry->header);
        !rules.ok() && ledger::EntryLeafHash(entry->header) == entry->leaf_hash) {
      return rules;
    }
    const auto header = ledger::DecodeEntryHeader(entry->header);
    if (!header.ok() ||
        (header->kind != ledger::Kind::kGovernance && header->kind != ledger::Kind::kConfiguration)) {
      continue;
    }
    // What does not follow was rejected, or is damaged. The replay will tell.
    trust.Follow(entry->header).IgnoreError();
  }
  return absl::OkStatus();
}

}  // namespace symbolon
