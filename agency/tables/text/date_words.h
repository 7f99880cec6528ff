#pragma once
// Recognises month names and other words in dates, using CLDR data for the languages of text/vocabulary.cc and of
// the supported calendars. Arguments must be normalised by Folded(): upper case, without accents and punctuation. Pure
// and thread-safe.

#include <optional>
#include <string>

#include "identity/canonical/date.h"

namespace symbolon::office {

// Returns the number of a month by its name, long or short, without spaces.
std::optional<int> MonthNamed(const std::string& name, identity::Calendar calendar);

// Whether the word says nothing about the date, such as "de", "th" or "Wednesday".
bool IsFillerOfDates(const std::string& word);

}  // namespace symbolon::office
