#pragma once
// How fast a registry office publishes a table: from the CSV file to the receipts, with the vault.

#include <absl/status/status.h>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

class SymbolonNetwork;

struct Publication {
  double rows_per_second = 0;
  double peak_mib = 0;
};

// A whole `symbolon publish` of the births from this number on. It must attest so many.
absl::StatusOr<Publication> PublishBirths(const SymbolonNetwork& network, const std::string& agency,
                                          uint64_t first, uint64_t births, uint64_t attested,
                                          const std::string& programs = "");

absl::Status MeasureOffice(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
