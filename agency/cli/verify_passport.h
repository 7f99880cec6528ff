#pragma once
// What `symbolon verify` says about a machine-readable zone.

#include "cli/console.h"
#include "client/passports/passport.h"

namespace symbolon::cli {

// `result` is the verdict on the whole paper, which a chip may have changed.
void PrintPassport(const Console& console, const identity::PresentationResult& result,
                   const passports::Zone& zone, const passports::Finding& finding, bool chip_accepted);

}  // namespace symbolon::cli
