#pragma once
// Detects text that a wrong encoding has garbled, such as "Nguy?n", "PeÃ±a" or "Dvoøák". The test is a heuristic, so it
// is good only for warnings. Pure and thread-safe.

#include "base/bytes.h"

namespace symbolon::office {

// Whether the text looks like JSON or a program's list: it has a brace, or begins with a bracket and a quotation mark.
bool IsStructuredData(ByteView text);

// Whether a cell's text has damaged letters. It also finds question marks and HTML entities in the place of letters, and
// structured data.
bool HasDamagedLetters(ByteView text);

}  // namespace symbolon::office
