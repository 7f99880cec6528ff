#pragma once
// What `symbolon lookup` says.

#include <string>
#include <vector>

#include "cli/console.h"
#include "cli/exit_codes.h"
#include "client/verify/lookup_summary.h"

namespace symbolon::cli {

ExitCode ExitCodeOf(Found found);

void Print(const Console& console, const std::vector<LookupFinding>& findings, bool of_certificate);

}  // namespace symbolon::cli
