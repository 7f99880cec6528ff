#pragma once
// Publishing with look-up tags: at once, and afterwards.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureTagging(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
