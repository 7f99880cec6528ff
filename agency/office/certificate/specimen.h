#pragma once
// How a certificate says that it is for training, or suspended.

#include <string>

#include "office/certificate/words.h"

namespace symbolon::office {

// An SVG picture to lay over a sheet whose top left corner is at (x, y): "specimen", "suspended" or both, in the language and in English.
std::string SpecimenMark(const Language& language, bool is_specimen, bool is_suspended, double x, double y);

}  // namespace symbolon::office
