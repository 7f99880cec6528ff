#pragma once
// How long each page of the desk takes to open, with a million records in the vault and 100,000 entries in the ledger.

#include <absl/status/status.h>

#include <string>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

// Needs the checkout, for its browser tests' tools. Fails if a page shows an error.
absl::Status MeasureDesk(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
