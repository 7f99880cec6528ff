#pragma once
// A vault on PostgreSQL: loading it, registering through the service, and finding records.

#include <absl/status/statusor.h>

#include <filesystem>
#include <memory>

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

class Served;

// Starts a service whose calls go with the token of a new office.
absl::StatusOr<std::unique_ptr<Served>> ServeAnOffice(const std::filesystem::path& profile,
                                                      const std::string& programs = "");
// Registers a new birth, and returns the code of its certificate.
absl::StatusOr<std::string> RegisterBirth(Served& served, bool is_namesake = false);

absl::Status MeasureNational(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
