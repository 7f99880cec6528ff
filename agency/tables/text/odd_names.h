#pragma once
// Finds cells that stand in the place of a name, but are none as they are written. The tests are heuristics, for warnings
// and questions. They take well-formed UTF-8 in NFC, and are pure and thread-safe.

#include <string_view>

namespace symbolon::office {

// Whether the text has a sign that no name has, as "VALDRIN*ODILE/", "Torvik/Torvig" and "[illegible]" do. Apostrophes,
// hyphens, full stops, commas, quotation marks, parentheses and the signs for clicks, as in "//Garoëb", belong to names.
// Only ASCII counts, because HasDamagedLetters() finds the other signs.
bool HasSignOfNoName(std::string_view text);

// Whether the text has a word for a relative and one for "unknown", as "Père inconnu" and "父不详" do.
bool SaysUnknownRelative(std::string_view text);

// Whether the whole text means "unknown", in any language of the vocabulary and a few more.
bool IsWordForUnknown(std::string_view text);

// Whether one of several words means "unknown", as in "Mary UNKNOWN", or the text only names a relative, as "D/o Mohan" does.
bool IsHalfUnknown(std::string_view text);

}  // namespace symbolon::office
