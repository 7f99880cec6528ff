#pragma once
// Countries and dates as people read them. `language` is a code of ISO 639, such as "th" or "fil". Pure and
// thread-safe.

#include <string>
#include <string_view>

#include "identity/canonical/date.h"

namespace symbolon::identity {

// The name of the country with this canonical code. Empty when the code has no name in that language, as for
// XXA (stateless).
std::string CountryInWords(std::string_view code, std::string_view language);

// Only what is known of the date: "12 January 2024", "January 2024" or "2024". In Thai the year is that of the
// Buddhist era. Empty when nothing is known.
std::string DateInWords(const DateParts& date, std::string_view language);

}  // namespace symbolon::identity
