#pragma once
// Draws the watermark on a certificate that is for training, suspended, or a dead person's.

#include <string>

#include "office/certificate/page.h"

namespace symbolon::office {

// Returns an SVG overlay for a sheet whose top left corner is at (x, y). It says "specimen", the status or both, in the
// page's language and in English. At the foot of a dead person's sheet, it also says what a check will show.
std::string SpecimenMark(const CertificatePage& page, double x, double y);

}  // namespace symbolon::office
