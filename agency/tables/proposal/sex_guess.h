#pragma once
// Guesses what the letters and digits in a column of sexes mean. "M" is male in most registers, but "mujer" (woman) in
// some.

#include <set>
#include <string>

#include "tables/proposal/table_sample.h"
#include "tables/text/cell_guess.h"

namespace symbolon::office {

// `sexes` maps cell texts to sexes, with whole words already translated. This function fills in the one-character
// codes. Returns the texts whose translation is uncertain or missing. `language` is the table's language, or empty.
std::set<std::string> GuessSexCodes(Translations& sexes, const std::string& language);

}  // namespace symbolon::office
