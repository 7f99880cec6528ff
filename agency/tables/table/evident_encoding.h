#pragma once
// The encodings that a file shows beyond doubt.

#include <string>

#include "base/bytes.h"

namespace symbolon::office {

// Returns the encoding of a text that begins with `start`. It is `declared`, unless somebody has evidently saved the file
// again as UTF-8 or UTF-16. Code pages cannot be told apart like this (proposal/encoding_guess.h).
std::string EvidentEncoding(ByteView start, const std::string& declared);

}  // namespace symbolon::office
