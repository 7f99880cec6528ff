#pragma once
// The office's computer: a clock that may be wrong, and power that fails at any commit or message.

#include <cstdint>

namespace symbolon::world {

struct Machine {
  uint64_t true_ms = 0;
  int64_t clock_error_ms = 0;
  int steps_left = -1;  // until the power fails; negative: it does not

  // Counts a step. Once it is false, nothing reaches the disk or the network.
  bool HasPower() {
    if (steps_left > 0) --steps_left;
    return steps_left != 0;
  }
};

// The system's clock and all connections to a database obey it.
Machine& TheMachine();

}  // namespace symbolon::world
