#pragma once
// Prints the result of `symbolon verify` for a passport's machine-readable zone.

#include "cli/console.h"
#include "client/judge/certificate_holder.h"
#include "client/judge/check_seal.h"
#include "client/passports/passport.h"

namespace symbolon::cli {

// `result` is the overall verdict on the passport, including any check of its chip.
void PrintPassport(const Console& console, const identity::PresentationResult& result,
                   const passports::Zone& zone, const passports::Finding& finding, bool chip_accepted);

// Prints the lines with a zone's name. A name without given names is not called a family name.
void PrintNameIn(const Console& console, const passports::Zone& zone);

// Prints a visa and the passport that it was compared with in two columns. `seal` must have both.
void PrintVisaBesidePassport(const Console& console, const seals::CheckedSeal& seal);

// Prints how a certificate compares with a passport. `result` is the verdict on both.
void PrintHolder(const Console& console, const identity::PresentationResult& result,
                 const CheckedHolder& holder);

}  // namespace symbolon::cli
