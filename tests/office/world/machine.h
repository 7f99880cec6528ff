#pragma once
// The office's computer: a clock that may be wrong, and power or a database that fails at any commit or message.

#include <cstdint>
#include <functional>

namespace symbolon::world {

enum class Fault : uint8_t {
  kPowerBefore,  // The power fails just before a commit, or before or after the ledger takes a transaction.
  kPowerAfter,   // The power fails just after a commit.
  kDatabaseBefore,  // One commit fails, and the program lives on. On PostgreSQL, its connection is cut.
  kDatabaseAfter,   // PostgreSQL takes one commit, but the connection is cut before the answer arrives.
};

inline bool IsPowerCut(Fault fault) {
  return fault == Fault::kPowerBefore || fault == Fault::kPowerAfter;
}

struct Machine {
  uint64_t true_ms = 0;
  int64_t clock_error_ms = 0;
  int steps_left = -1;  // until the fault strikes; 0 once it has, and negative if there is none
  Fault fault = Fault::kPowerBefore;
  // If set, it is called at the moment when the power fails. The program runs on, and may still write files.
  std::function<void()> on_power_cut{};

  // Once this is true, nothing reaches a database or the network.
  bool IsDead() const { return steps_left == 0 && IsPowerCut(fault); }
  // Counts a message to or from the ledger, and returns whether it passes.
  bool HasPower();
};

// The system's clock and all connections to a database obey it.
Machine& TheMachine();

}  // namespace symbolon::world
