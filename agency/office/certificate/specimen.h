#pragma once
// How a certificate says that it is for training, suspended, or a dead person's.

#include <string>

#include "office/certificate/words.h"

namespace symbolon::office {

// An SVG picture to lay over a sheet whose top left corner is at (x, y): "specimen", the status or both, in the language and in
// English. `status` is the key of a word, or empty.
std::string SpecimenMark(const Language& language, bool is_specimen, std::string_view status, double x,
                         double y);

}  // namespace symbolon::office
