#pragma once
// How fast `symbolon verify --lines` checks a list of certificates' codes, beside the released program.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureLines(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
