#pragma once
// Draws the watermark on a certificate that is for training, suspended, or a dead person's.

#include <string>

#include "office/certificate/words.h"

namespace symbolon::office {

// Returns an SVG overlay for a sheet whose top left corner is at (x, y). It says "specimen", the status or both, in
// `language` and in English. `status` is a translation key, or empty.
std::string SpecimenMark(const Language& language, bool is_specimen, std::string_view status, double x,
                         double y);

}  // namespace symbolon::office
