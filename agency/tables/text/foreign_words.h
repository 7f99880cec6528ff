#pragma once
// Reads the names of countries and months in any language that CLDR knows. So many languages make a chance match likely,
// so use them only where a person confirms the result, or a mapping names the language. Pure and thread-safe.

#include <optional>
#include <string>
#include <vector>

namespace symbolon::office {

// Returns the alpha-3 code of the only country that has this name in some language, such as "Niemcy".
std::optional<std::string> CountryInAnyLanguage(const std::string& text);

// Returns the language (ISO 639-1) of the months in these texts, such as "pl" for "5 marca 2024". It is empty if ReadDate
// knows the months anyway, or if two languages read them differently and neither is that of `country` (alpha-3).
std::string LanguageOfMonths(const std::vector<std::string>& texts, const std::string& country);

// Returns "5 March 2024" for "5 marca 2024 r." and "pl". Any text that is no such date comes back as it is.
std::string WithEnglishMonth(const std::string& text, const std::string& language);

}  // namespace symbolon::office
