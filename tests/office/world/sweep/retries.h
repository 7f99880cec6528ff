#pragma once
// Interrupts a call at each of its commits, lets somebody else do the opposite, and then repeats the call (../README.md).

namespace symbolon::world {

class Stage;

// Throws at the first repetition that changes its record.
void SweepLateRetries(Stage& stage);

}  // namespace symbolon::world
