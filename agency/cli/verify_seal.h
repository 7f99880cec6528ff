#pragma once
// Prints the verdict on the seal (signed barcode) of a visa or an emergency travel document as human-readable text.

#include "cli/console.h"
#include "client/judge/checked_paper.h"

namespace symbolon::cli {

void PrintSeal(const Console& console, const identity::PresentationResult& result,
               const PaperDetails& details);

}  // namespace symbolon::cli
