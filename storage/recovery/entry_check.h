#pragma once
// Stored entries against their hashes. DataLoss names entry and piece.

#include <absl/status/status.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "base/bytes.h"
#include "storage/disk/database.h"
#include "storage/log/entry_reader.h"

namespace symbolon::storage {

// Its header against the leaf of the ledger tree (null: not known), its body against its header.
absl::Status CheckEntry(uint64_t index, const StoredEntry& entry, const Digest* leaf_hash);

// That a configuration entry has the row by which it is found.
absl::Status CheckNoted(const Database& log, uint64_t index, const StoredEntry& entry);

// Checks entries that are about to be handed out, if nobody has since the start (Store::unchecked_through). Damage is noted in
// the store, which must outlive it. Not thread-safe.
class OldEntryCheck {
 public:
  explicit OldEntryCheck(Store* store) : store_(store) {}
  absl::Status operator()(uint64_t index, const StoredEntry& entry);

 private:
  absl::Status Check(uint64_t index, const StoredEntry& entry);

  Store* const store_;
  std::optional<uint64_t> loaded_;  // the tile of leaf hashes in tile_
  std::vector<Digest> tile_;
};

// Reads the log from entry `first` on, and checks each entry: there is no gap, terms do not fall, the header is the one that
// was applied, and the body is the one that the header commits to. Not thread-safe. Both databases must outlive it.
class LogChecker {
 public:
  // `ledger`: null if there is none to compare with.
  LogChecker(const Database& log, const Database* ledger, uint64_t first);

  // The next entry. DataLoss when it is not as it should be; OutOfRange after the last one.
  absl::StatusOr<StoredEntry> Next();
  uint64_t next_index() const { return reader_.next_index(); }

 private:
  // Null when it is not known: the entry was not applied, or the tile cannot be read.
  const Digest* LeafHashOf(uint64_t index);

  const Database* const ledger_;
  EntryReader reader_;
  uint64_t tree_size_ = 0;
  std::optional<uint64_t> loaded_;  // the tile of leaf hashes in tile_
  std::vector<Digest> tile_;
  consensus::Term term_;
};

}  // namespace symbolon::storage
