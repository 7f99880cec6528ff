#pragma once
// How fast an issuer makes the look-up tags of its records.

#include <absl/status/status.h>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

// Seconds of one core for the hash to the group and the multiplication that so many tags need.
double GroupOperationsAlone(uint64_t tags);

absl::Status MeasureLookup(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
