#pragma once
// The time by the voters' clocks, against which a client checks its own.

#include <absl/status/statusor.h>

#include <cstdint>

#include "api/client.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct LedgerClock {
  uint64_t head_ms = 0;  // a time that the voters have signed just now
  int64_t error_ms = 0;  // how far this computer's clock is ahead; 0 within ledger::kClocksDifferMs
};

// Brings `trust` up to date. If the clocks differ, it needs a network that has a leader.
absl::StatusOr<LedgerClock> ReadLedgerClock(api::Client& client, ledger::Trust& trust);

}  // namespace symbolon
