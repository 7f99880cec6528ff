#pragma once
// Checks a whole store for corruption in the background, a step at a time. Each round checks the indexes against
// RocksDB's checksums, and then the ledger entries and Merkle tree tiles against their hashes (scrubber.h). The
// position is stored, so the check resumes after a restart.

#include <absl/status/status.h>

#include <cstdint>

#include "base/bytes.h"
#include "storage/ledger/ledger_store.h"
#include "storage/store.h"

namespace symbolon::storage {

// Not thread-safe. `store` and `ledger` must outlive this object.
class BackgroundCheck {
 public:
  BackgroundCheck(Store* store, const LedgerStore* ledger);

  // Checks about `max_bytes`, or up to the end of the round. Corruption is reported to Store::NoteDamage, and is not
  // returned as an error. An error means that a disk read failed; the next step continues after the failed position.
  absl::Status Step(uint64_t max_bytes);

  // Returns the number of rounds completed since the start.
  uint64_t rounds() const { return rounds_; }
  // Returns the fraction of this round's entries that is checked, from 0 to 1.
  double progress() const;

 private:
  // The position within the current round.
  struct Place {
    // The round's last entry. It is fixed in advance, because under load the ledger grows faster than it is checked.
    uint64_t last_entry = 0;
    // The column family being read. The value after the last family means the ledger entries.
    uint8_t family = 0;
    Bytes key;
  };

  absl::Status ReadIndex(uint64_t max_bytes, uint64_t& bytes);
  absl::Status ReadEntries(uint64_t max_bytes);
  void BeginRound();

  Store* const store_;
  const LedgerStore* const ledger_;
  Place place_;
  // True if this round, when finished, will have read all data that was unchecked when the round began.
  bool is_whole_round_ = false;
  uint64_t rounds_ = 0;
};

}  // namespace symbolon::storage
