#include "client/audit/export.h"

#include <fmt/format.h>

#include <cstring>
#include <filesystem>
#include <span>

#include "base/format0.h"
#include "base/status_macros.h"
#include "client/audit/export_writer.h"
#include "client/audit/members_in_entries.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "files/atomic_file.h"
#include "ledger/entries/entry_header.h"
#include "ledger/merkle/tile.h"

namespace symbolon {
namespace {

using std::filesystem::path;

constexpr size_t kMaxHeadBytes = 1 << 20;
constexpr size_t kMaxMembershipBytes = 256 << 20;
constexpr size_t kMaxBundleBytes = ledger::kTileWidth * (2 + ledger::kMaxEntryHeaderSize);
constexpr size_t kMaxBodyBytes = 16 << 20;

// It has no head, and seals among its first entries. An export of today that has lost its head has none.
bool IsFormat0Export(const path& folder) {
  if (files::FileExists(folder / "head")) return false;
  for (uint32_t width = ledger::kTileWidth; width > 0; --width) {
    const auto bundle = ReadExportFile(folder / ledger::EntriesPath(0, width), kMaxBundleBytes);
    if (bundle.ok()) return bundle->find("symbolon/seal/v1") != Bytes::npos;
  }
  return false;
}

// The entries of a bundle that is none, as far as they can be told apart. At least one of them is not what it was.
std::vector<Bytes> DamagedBundle(ByteView bytes, uint32_t count) {
  std::vector<Bytes> entries;
  Reader in(bytes, "entry bundle");
  size_t end = 0;
  while (entries.size() < count && in.ok()) {
    const ByteView entry = in.Vec16("entry");
    if (!in.ok()) break;
    entries.emplace_back(entry);
    end = bytes.size() - in.remaining();
  }
  if (entries.size() < count) entries.emplace_back();
  entries.back() += bytes.substr(end);
  entries.resize(count);
  return entries;
}

}  // namespace

absl::StatusOr<Bytes> ReadExportFile(const std::string& file, size_t max_bytes) {
  if (std::error_code unknown; std::filesystem::is_other(file, unknown))
    return absl::DataLossError(file + ": is not a regular file");
  return files::ReadWholeFile(file, max_bytes);
}

absl::Status PrepareExportFolder(const std::string& out) {
  std::error_code error;
  if (std::filesystem::exists(out, error) && !std::filesystem::is_empty(out, error)) {
    return absl::AlreadyExistsError(fmt::format("{} is not empty: name another folder", out));
  }
  return files::CreateDirectories(out);
}

absl::StatusOr<ExportSummary> ExportFromNode(const Observer& observer, const ClientProfile& profile,
                                             const std::string& out) {
  RETURN_IF_ERROR(PrepareExportFolder(out));
  ASSIGN_OR_RETURN(const ReachedNodes reached, ReachNodes(profile));
  api::Client* const client = reached.client.get();
  ASSIGN_OR_RETURN(const Bytes genesis, client->Genesis());
  ASSIGN_OR_RETURN(const api::NewestHead newest, client->Head());
  const std::string node = client->NodeName();
  ASSIGN_OR_RETURN(const ledger::Trust trust,
                   LoadTrust(profile, *client));  // after the head: it knows who signed
  ASSIGN_OR_RETURN(const ledger::SignedHead end, ReadHead(newest.head, trust, "the node's newest head"));
  ExportWriter writer(out);
  MembersInEntries members(trust.genesis(), genesis);  // not those of later entries
  RETURN_IF_ERROR(client->ReadEntries(1, end.head.size, [&](api::LedgerEntry entry) {
    observer.progress(writer.entries(), end.head.size);
    if (writer.entries() == end.head.size) {
      return absl::DataLossError("the node sends more entries than were asked for; ask another node");
    }
    members.Add(entry.header);
    return writer.Add(entry.header, entry.body, ledger::EntryLeafHash(entry.header));
  }));
  RETURN_IF_ERROR(writer.Finish(genesis, members.headers(), newest));
  return ExportSummary{writer.entries(), writer.bodies(), node};
}

absl::StatusOr<ExportReader> ExportReader::Open(const std::string& folder) {
  if (IsFormat0Export(folder)) {
    return absl::InvalidArgumentError(
        folder + ": " +
        Format0Message("an export", "audit it with that version's `symbolon audit --bundle`"));
  }
  for (const char* const name : {"genesis", "head", "checkpoint"}) {
    if (std::error_code error; std::filesystem::exists(path(folder) / name, error) || error) continue;
    return absl::NotFoundError(
        fmt::format("{} is missing, so {} is no export, or not all of one: copy it again, or make a new one "
                    "(symbolon export)",
                    (path(folder) / name).string(), folder));
  }
  ExportReader reader;
  reader.folder_ = folder;
  ASSIGN_OR_RETURN(reader.genesis_, ReadExportFile(path(folder) / "genesis", kMaxGenesisBytes));
  ASSIGN_OR_RETURN(reader.head_.head, ReadExportFile(path(folder) / "head", kMaxHeadBytes));
  ASSIGN_OR_RETURN(reader.head_.checkpoint, ReadExportFile(path(folder) / "checkpoint", kMaxHeadBytes));
  return reader;
}

absl::Status ExportReader::FollowMembers(ledger::Trust& trust) const {
  const path file = path(folder_) / "membership";
  if (!files::FileExists(file.string())) return absl::OkStatus();  // the genesis's
  ASSIGN_OR_RETURN(const Bytes bytes, ReadExportFile(file.string(), kMaxMembershipBytes));
  return Annotate(trust.FollowFile(bytes), file.string());
}

absl::StatusOr<std::vector<Digest>> ExportReader::ReadTile(ledger::TileId tile, uint64_t size) const {
  const uint32_t width = ledger::TileWidthAt(size, tile);
  const std::string file = path(folder_) / ledger::TilePath(tile, width);
  ASSIGN_OR_RETURN(const Bytes bytes, ReadExportFile(file, ledger::kTileWidth * sizeof(Digest)));
  if (bytes.size() != width * sizeof(Digest)) {
    return absl::DataLossError(
        fmt::format("{}: has {} bytes, not {}", file, bytes.size(), width * sizeof(Digest)));
  }
  std::vector<Digest> hashes(width);
  std::memcpy(hashes.data(), bytes.data(), bytes.size());
  return hashes;
}

absl::Status ExportReader::Load(uint64_t bundle, uint64_t size) {
  loaded_ = UINT64_MAX;  // nothing, should this fail half-way
  const uint32_t width = ledger::TileWidthAt(size, {0, bundle});
  const std::string entries = path(folder_) / ledger::EntriesPath(bundle, width);
  ASSIGN_OR_RETURN(const Bytes bytes, ReadExportFile(entries, kMaxBundleBytes));
  auto headers = ledger::DecodeEntryBundle(bytes, width);
  headers_ = headers.ok() ? *std::move(headers) : DamagedBundle(bytes, width);
  ASSIGN_OR_RETURN(leaves_, ReadTile({0, bundle}, size));
  loaded_ = bundle;
  return absl::OkStatus();
}

absl::StatusOr<ExportedEntry> ExportReader::Read(uint64_t index, uint64_t size) {
  const uint64_t leaf = index - 1;
  if (loaded_ != leaf / ledger::kTileWidth) RETURN_IF_ERROR(Load(leaf / ledger::kTileWidth, size));
  return ExportedEntry{headers_[leaf % ledger::kTileWidth], leaves_[leaf % ledger::kTileWidth]};
}

absl::StatusOr<Bytes> ExportReader::ReadBody(uint64_t index) const {
  auto body = ReadExportFile(path(folder_) / BodyPath(index), kMaxBodyBytes);
  if (absl::IsNotFound(body.status())) return Bytes();
  return body;
}

absl::StatusOr<Digest> ExportedTree::Node(uint8_t level, uint64_t index) const {
  const ledger::PlaceInTile place = ledger::NodeInTile(level, index);
  ASSIGN_OR_RETURN(const std::vector<Digest> items, reader_.ReadTile(place.tile, size_));
  if (items.size() < place.first + place.count) return absl::DataLossError("a tile is too short");
  return ledger::HashItems(std::span(items).subspan(place.first, place.count));
}

}  // namespace symbolon
