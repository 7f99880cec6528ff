#pragma once
// What `symbolon serve` adds to a verification: in a stream, and for a single call.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

// Fails if any genuine code is not verified.
absl::Status MeasureService(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
