#pragma once
// Prints the verdict on a visa or an emergency travel document for a person.

#include "cli/console.h"
#include "client/verify/check_seal.h"

namespace symbolon::cli {

void PrintSeal(const Console& console, const identity::PresentationResult& result,
               const seals::CheckedSeal& seal);

}  // namespace symbolon::cli
