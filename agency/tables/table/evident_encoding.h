#pragma once
// Detects UTF-8 and UTF-16 from the first bytes of a file.

#include <string>

#include "base/bytes.h"

namespace symbolon::office {

// Returns UTF-8 or UTF-16 if `start`, the beginning of the file, clearly has that encoding, and otherwise `declared`.
// Legacy code pages can only be guessed (proposal/encoding_guess.h).
std::string EvidentEncoding(ByteView start, const std::string& declared);

}  // namespace symbolon::office
