#pragma once
// How fast a registry office publishes a table: from the CSV file to the receipts, with the vault.

#include <absl/status/status.h>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

class SymbolonNetwork;

// The first agency publishes so many new births. Returns the seconds.
absl::StatusOr<double> PublishTable(const SymbolonNetwork& network, uint64_t births);

absl::Status MeasureOffice(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
