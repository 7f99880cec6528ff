#pragma once
// Prints the verdict on the seal (signed barcode) of a visa or an emergency travel document as human-readable text.

#include "cli/console.h"
#include "client/judge/check_seal.h"

namespace symbolon::cli {

void PrintSeal(const Console& console, const identity::PresentationResult& result,
               const seals::CheckedSeal& seal);

}  // namespace symbolon::cli
