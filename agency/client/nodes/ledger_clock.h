#pragma once
// Compares this computer's clock with the time that the voting nodes have signed.

#include <absl/status/statusor.h>

#include <cstdint>

#include "api/client.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct LedgerClock {
  uint64_t head_ms = 0;  // The middle one of the voters' clocks has signed this just now.
  // How far this computer's clock is ahead. A difference of up to ledger::kClocksDifferMs is reported as 0.
  int64_t error_ms = 0;
};

// Reads the voters' time, and updates `trust`. If the clocks differ, it confirms that with a linearizable read, which
// needs a Raft leader.
absl::StatusOr<LedgerClock> ReadLedgerClock(api::Client& client, ledger::Trust& trust);

}  // namespace symbolon
