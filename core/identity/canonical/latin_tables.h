#pragma once
// The transliteration tables of ICAO Doc 9303-3 section 6, for upper-case letters. Pure look-ups. An empty
// string means that the letter is not written. nullopt means that the table does not have the letter.

#include <optional>
#include <span>
#include <string_view>

namespace symbolon::identity {

// Table 6.A, with the additions of this project.
std::optional<std::string_view> LatinLetter(char32_t c);

// Table 6.B. `lang` is an ISO 639-1 code. It matters for be, bg, mk, sr and uk.
std::optional<std::string_view> CyrillicLetter(char32_t c, std::string_view lang);
// For the first letter of a name component, if the language writes it differently there (uk).
std::optional<std::string_view> CyrillicFirstLetter(char32_t c, std::string_view lang);

// Table 6.C without U+0629 and U+0651, which depend on their neighbours.
std::optional<std::string_view> ArabicLetter(char32_t c);
// Vowel marks and letters that table 6.C does not write.
bool IsArabicNotEncoded(char32_t c);

inline constexpr char32_t kTehMarbuta = 0x0629;
inline constexpr char32_t kShadda = 0x0651;

}  // namespace symbolon::identity
