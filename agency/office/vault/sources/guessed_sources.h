#pragma once
// Releases 0.6.0 to 0.8.0 guessed which unnamed mappings were edits of one another, and stored their guesses. This converts
// them into names and links, so that each such mapping stays the source that it was.

#include "base/bytes.h"
#include "office/rules/known_sources.h"

namespace symbolon::office {

// `stored` is an office's sealed setting "mappings of sources" for one record type, and may be empty.
void AddGuessedSources(ByteView stored, KnownSources& known);

// Returns the setting that has the guesses of both, for an office that takes another one over.
Bytes JoinGuessedSources(ByteView stored, ByteView more);

}  // namespace symbolon::office
