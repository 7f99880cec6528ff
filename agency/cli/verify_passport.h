#pragma once
// Prints the result of `symbolon verify` for a passport's machine-readable zone.

#include "cli/console.h"
#include "client/judge/certificate_holder.h"
#include "client/passports/passport.h"

namespace symbolon::cli {

// `result` is the overall verdict on the passport, including any check of its chip.
void PrintPassport(const Console& console, const identity::PresentationResult& result,
                   const passports::Zone& zone, const passports::Finding& finding, bool chip_accepted);

// Prints the passport that a visa or a certificate was compared with. `check` is its own verdict, if one was asked for.
void PrintPassportBeside(const Console& console, const passports::Zone& zone,
                         const std::optional<identity::PresentationResult>& check);

// Prints how a certificate compares with a passport. `result` is the verdict on both.
void PrintHolder(const Console& console, const identity::PresentationResult& result,
                 const CheckedHolder& holder);

}  // namespace symbolon::cli
