#pragma once
// Prints the result of `symbolon verify` for a passport's machine-readable zone.

#include "cli/console.h"
#include "client/passports/passport.h"

namespace symbolon::cli {

// `result` is the overall verdict on the passport, including any check of its chip.
void PrintPassport(const Console& console, const identity::PresentationResult& result,
                   const passports::Zone& zone, const passports::Finding& finding, bool chip_accepted);

}  // namespace symbolon::cli
