#pragma once
// Five nodes in five countries, and five members of etcd in the same places: the wait for a receipt, and elections under load.

#include <absl/status/status.h>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

// PermissionDenied without the privilege that tests/bench/sites.h needs. A tiny run only notes that.
absl::Status MeasureBorders(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
