#pragma once
// Whether work takes longer, or more memory, in a state that is ten times as old.

#include <absl/status/status.h>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureAged(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
