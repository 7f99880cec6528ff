#pragma once
// Four voters with f = 0 and with f = 1, by turns beside four of the programs that Options::before names.

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureLocks(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
