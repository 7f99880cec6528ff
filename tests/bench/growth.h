#pragma once
// Whether size matters: the start of a node and its verifications, with a large ledger against one a fiftieth of its size.
// Each is a network of one voter, which does the same for both as a voter of a larger one. They are measured by turns, so that
// whatever else changes on the machine hits both.

#include <absl/status/status.h>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureGrowth(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
