#pragma once
// How long `symbolon travellers` takes for a PAXLST with 500 travellers from five states.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

// Fails if any traveller gets a wrong answer.
absl::Status MeasureTravellers(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
