#pragma once
// A job keeps a published value if it cannot tell whether the row means to replace it. A case then asks a clerk, so that a
// paper with a withdrawn value does not stay valid unnoticed. The case changes neither what the job does, nor its exit code.

#include "office/rules/admit.h"

namespace symbolon::office {

// Returns the objections for that case, or none if the row needs no such case.
Objections ObjectionsOfWithdrawnValues(const ImportedRow& row, const Comparison& found,
                                       const Admission& admission);

}  // namespace symbolon::office
