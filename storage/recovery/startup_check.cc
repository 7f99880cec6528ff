#include "storage/recovery/startup_check.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "ledger/index.h"
#include "ledger/merkle/hash.h"
#include "ledger/merkle/memory_tree.h"
#include "ledger/merkle/proof_builder.h"
#include "ledger/merkle/tile.h"
#include "storage/disk/database.h"
#include "storage/keys.h"
#include "storage/ledger/ledger_rows.h"
#include "storage/ledger/ledger_tiles.h"
#include "storage/ledger/stored_state.h"
#include "storage/log/entry_reader.h"
#include "storage/log/raft_state.h"
#include "storage/recovery/entry_check.h"

namespace symbolon::storage {
namespace {

using ledger::kTileWidth;
using ledger::TileId;

// Each takes some tens of milliseconds to check.
constexpr uint64_t kFewAttestations = uint64_t{1} << 16;
constexpr uint64_t kFewEntries = uint64_t{1} << 12;

// Each full tile of a level must hash to the item that stands for it one level up.
absl::Status CheckLevel(const Database& database, uint64_t size, uint8_t level) {
  const uint64_t full = ledger::ItemsAtLevel(size, level) / kTileWidth;
  std::vector<Digest> parents;
  for (uint64_t index = 0; index < full; ++index) {
    const TileId tile{level, index};
    const TileId parent{static_cast<uint8_t>(level + 1), index / kTileWidth};
    if (index % kTileWidth == 0) {
      ASSIGN_OR_RETURN(parents,
                       ReadTile(database, parent, ledger::TileWidthAt(size, parent), /*large_scan=*/true));
    }
    ASSIGN_OR_RETURN(const std::vector<Digest> items,
                     ReadTile(database, tile, kTileWidth, /*large_scan=*/true));
    if (ledger::HashItems(items) != parents[index % kTileWidth]) {
      return absl::DataLossError(fmt::format("{} does not hash to item {} of {}",
                                             ledger::TilePath(tile, kTileWidth), index % kTileWidth,
                                             ledger::TilePath(parent, ledger::TileWidthAt(size, parent))));
    }
  }
  return absl::OkStatus();
}

absl::Status CheckTree(const Database& database, const AppliedRow& applied, bool full) {
  const uint64_t size = ledger::TreeSizeAfter(applied.index);
  // Otherwise LedgerTiles checks each full tile when it reads it.
  for (uint8_t level = 0; full && ledger::ItemsAtLevel(size, level) > 0; ++level) {
    RETURN_IF_ERROR(CheckLevel(database, size, level));
  }
  ASSIGN_OR_RETURN(const auto tiles, LedgerTiles::Open(&database, size, /*cache_bytes=*/0));
  ASSIGN_OR_RETURN(const Digest root, ledger::RootOf(size, *tiles));
  if (root != applied.root) {
    return absl::DataLossError(fmt::format(
        "the tiles at the right edge of the tree of {} entries do not lead to the stored root", size));
  }
  return absl::OkStatus();
}

// A configuration that is noted where there is none would put other nodes in charge.
absl::Status CheckConfigurations(const Database& database) {
  ASSIGN_OR_RETURN(const std::vector<consensus::Index> stored, StoredConfigurationIndexes(database));
  for (const consensus::Index index : stored) {
    Bytes value;
    const absl::Status status = database.Get(Family::kHeaders, U64Key(index.value()), &value);
    if (!status.ok() && !absl::IsNotFound(status)) return status;
    const auto header = status.ok() ? DecodeHeaderValue(value) : std::nullopt;
    if (header && header->kind == consensus::EntryKind::kConfiguration) continue;
    return absl::DataLossError(fmt::format("entry {} is noted as a configuration entry, and is none", index));
  }
  return absl::OkStatus();
}

// What has no hash of its own is at least read, against RocksDB's checksums.
absl::Status ReadEverything(const Database& database, Content content) {
  for (size_t i = 0; i < kFamilyNames.size(); ++i) {
    const auto family = static_cast<Family>(i);
    const bool has_hash = family == Family::kHeaders || family == Family::kBodies;
    if (has_hash || !Has(content, family)) continue;
    auto it = database.Iterate(family, nullptr, /*large_scan=*/true);
    for (it->SeekToFirst(); it->Valid(); it->Next()) {
    }
    RETURN_IF_ERROR(database.Convert(it->status(), fmt::format("reading family {}", kFamilyNames[i])));
  }
  return absl::OkStatus();
}

}  // namespace

bool IsSmall(const Database& ledger) {
  Bytes value;
  if (!ledger.Get(Family::kMeta, kStateKey, &value).ok()) return true;
  const auto meta = ledger::DecodeStateMeta(value);
  return !meta.ok() ||
         (meta->place.index <= kFewEntries && meta->place.attestation_count <= kFewAttestations);
}

absl::Status CheckState(const Database& ledger, const Options& options) {
  ASSIGN_OR_RETURN(const AppliedRow applied, LoadAppliedRow(ledger));
  ASSIGN_OR_RETURN(const auto state, LoadStoredState(ledger));
  if ((state ? state->meta.place.index : 0) != applied.index) {
    return absl::DataLossError("the stored state and the stored applied index are of different entries");
  }
  if (state && options.check_state) {
    if (const absl::Status status = options.check_state(*state, applied.root); !status.ok()) {
      return absl::DataLossError(fmt::format("the stored state: {}", std::string(status.message())));
    }
  }
  return absl::OkStatus();
}

absl::Status CheckLedger(const Database& ledger, bool full) {
  ASSIGN_OR_RETURN(const AppliedRow applied, LoadAppliedRow(ledger));
  RETURN_IF_ERROR(CheckTree(ledger, applied, full));
  return full ? ReadEverything(ledger, Content::kLedger) : absl::OkStatus();
}

absl::Status CheckLog(const Database& log, const Database& ledger, bool full) {
  RETURN_IF_ERROR(CheckConfigurations(log));
  if (full) RETURN_IF_ERROR(ReadEverything(log, Content::kLog));
  ASSIGN_OR_RETURN(const consensus::Index committed, StoredCommitted(log));
  for (LogChecker entries(log, &ledger, full ? 1 : std::max<uint64_t>(committed.value(), 1));;) {
    const uint64_t index = entries.next_index();
    const absl::StatusOr<StoredEntry> entry = entries.Next();
    if (absl::IsOutOfRange(entry.status())) return absl::OkStatus();
    RETURN_IF_ERROR(entry.status());
    RETURN_IF_ERROR(CheckNoted(log, index, *entry));
  }
}

}  // namespace symbolon::storage
