#pragma once
// Checks a whole store in the background, a step at a time. It goes in rounds: first the indexes against RocksDB's
// checksums, then the entries and tiles against their hashes (scrubber.h). Its position is stored, so a restart does not set
// it back.

#include <absl/status/status.h>

#include <cstdint>

#include "base/bytes.h"
#include "storage/ledger/ledger_store.h"
#include "storage/store.h"

namespace symbolon::storage {

// Not thread-safe. `store` and `ledger` must outlive it.
class BackgroundCheck {
 public:
  BackgroundCheck(Store* store, const LedgerStore* ledger);

  // Reads about `max_bytes`, or up to the end of the round. Damage is noted (Store::NoteDamage), and is no error here. An
  // error says that the disk does not answer; the next step continues after that place.
  absl::Status Step(uint64_t max_bytes);

  // Returns the number of rounds completed since the start.
  uint64_t rounds() const { return rounds_; }
  // Returns the fraction of this round's entries that is checked, from 0 to 1.
  double progress() const;

 private:
  struct Place {
    uint64_t last_entry = 0;  // where the round ends: under load the ledger grows faster than it is read
    uint8_t family = 0;       // the column family being read; one past the last stands for the entries
    Bytes key;
  };

  absl::Status ReadIndex(uint64_t max_bytes, uint64_t& bytes);
  absl::Status ReadEntries(uint64_t max_bytes);
  void BeginRound();

  Store* const store_;
  const LedgerStore* const ledger_;
  Place place_;
  bool is_whole_round_ = false;  // the round covers all that was unchecked at the start, without a gap
  uint64_t rounds_ = 0;
};

}  // namespace symbolon::storage
