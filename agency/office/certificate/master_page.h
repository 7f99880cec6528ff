#pragma once
// The design that all built-in certificates share.

#include <string>

#include "identity/catalogue/catalogue.h"
#include "office/certificate/words.h"

namespace symbolon::office {

// The template of a record type in a language: an SVG file of an A4 page, in millimetres, with placeholders.
std::string MasterPage(const identity::RecordType& type, const Language& language);

}  // namespace symbolon::office
