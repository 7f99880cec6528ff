#pragma once
// The status snapshot of 100 million attestations, of which 1 % are revoked at random.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureSnapshot(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
