#pragma once
// Compares the main jobs of these programs with those of Options::before. Each version has a network of its own nodes.

#include "tests/bench/options.h"
#include "tests/bench/table.h"

namespace symbolon::bench {

absl::Status MeasureVersions(const Options& options, const std::string& folder, Report& report);

}  // namespace symbolon::bench
