#pragma once
// Fills an office's work queue.

#include "tests/bench/aged_state.h"

namespace symbolon::bench {

// Leaves `count` each of requests, deaths, held records, duplicates and drafts waiting, and three times as many certificates.
// Returns the clerk whose queue that is. From then on, the state's corrections need an approval.
absl::StatusOr<app::Principal> MakeOfficeBusy(AgedState& state, uint64_t office, uint64_t count);

}  // namespace symbolon::bench
