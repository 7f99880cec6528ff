#pragma once
// What open sessions cost the wallet front.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureWallets(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
