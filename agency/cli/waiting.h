#pragma once
// `symbolon records waiting` and `records mend`: what an office has still to do, and correcting refused rows.

#include "cli/commands/command.h"

namespace symbolon::cli {

void AddWaiting(CLI::App& records, Context& context);
void AddMend(CLI::App& records, Context& context);

}  // namespace symbolon::cli
