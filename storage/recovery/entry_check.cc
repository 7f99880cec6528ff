#include "storage/recovery/entry_check.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/index.h"
#include "ledger/merkle/tile.h"
#include "storage/keys.h"
#include "storage/ledger/ledger_tiles.h"
#include "storage/ledger/stored_state.h"

namespace symbolon::storage {

absl::Status CheckEntry(uint64_t index, const StoredEntry& entry, const Digest* leaf_hash) {
  if (leaf_hash != nullptr && ledger::EntryLeafHash(entry.header) != *leaf_hash) {
    return absl::DataLossError(fmt::format("entry {}: its header is not the one in the ledger tree", index));
  }
  const ledger::DecodedEntry decoded = ledger::DecodeEntry(entry.header, entry.body);
  if (decoded.header_ok && decoded.body_fault() != ledger::Verdict::kAccepted) {
    return absl::DataLossError(
        fmt::format("entry {}: its body is not the one that its header commits to ({})", index,
                    std::string(ledger::VerdictName(decoded.body_fault()))));
  }
  return absl::OkStatus();
}

absl::Status CheckNoted(const Database& log, uint64_t index, const StoredEntry& entry) {
  if (entry.kind != consensus::EntryKind::kConfiguration) return absl::OkStatus();
  Bytes note;
  const absl::Status noted = log.Get(Family::kRaft, ConfigurationKey(index), &note);
  if (!absl::IsNotFound(noted)) return noted;
  return absl::DataLossError(fmt::format("entry {} is not noted as a configuration entry", index));
}

absl::Status OldEntryCheck::operator()(uint64_t index, const StoredEntry& entry) {
  if (index > store_->unchecked_through()) return absl::OkStatus();
  const absl::Status status = Check(index, entry);
  store_->NoteDamage(status);
  return status;
}

absl::Status OldEntryCheck::Check(uint64_t index, const StoredEntry& entry) {
  const uint64_t leaf = ledger::LeafOfEntry(index);
  if (const uint64_t tile = leaf / ledger::kTileWidth; loaded_ != tile) {
    ASSIGN_OR_RETURN(tile_, ReadGrowingTile(store_->ledger(), {0, tile}));
    loaded_ = tile;
  }
  const uint64_t at = leaf % ledger::kTileWidth;
  return CheckEntry(index, entry, at < tile_.size() ? &tile_[at] : nullptr);
}

LogChecker::LogChecker(const Database& log, const Database* ledger, uint64_t first)
    : ledger_(ledger), reader_(log, first, nullptr, /*large_scan=*/true) {
  if (ledger == nullptr) return;
  const auto applied = LoadAppliedRow(*ledger);
  if (applied.ok()) tree_size_ = ledger::TreeSizeAfter(applied->index);
}

absl::StatusOr<StoredEntry> LogChecker::Next() {
  const uint64_t index = next_index();
  ASSIGN_OR_RETURN(StoredEntry entry, reader_.Next());
  if (entry.term < term_) {
    return absl::DataLossError(fmt::format("entry {}: its term {} is below the term {} of the entry before",
                                           index, entry.term, term_));
  }
  RETURN_IF_ERROR(CheckEntry(index, entry, LeafHashOf(index)));
  term_ = entry.term;
  return entry;
}

const Digest* LogChecker::LeafHashOf(uint64_t index) {
  const uint64_t leaf = ledger::LeafOfEntry(index);
  const ledger::TileId tile{0, leaf / ledger::kTileWidth};
  const uint64_t at = leaf % ledger::kTileWidth;
  if (leaf >= tree_size_) return nullptr;
  if (loaded_ != tile.index) {
    loaded_ = tile.index;
    auto hashes = ReadTile(*ledger_, tile, ledger::TileWidthAt(tree_size_, tile), /*large_scan=*/true);
    tile_ = hashes.ok() ? *std::move(hashes) : std::vector<Digest>();
  }
  return at < tile_.size() ? &tile_[at] : nullptr;
}

}  // namespace symbolon::storage
