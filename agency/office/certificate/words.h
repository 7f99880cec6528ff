#pragma once
// The words of a certificate that are not in the record: titles, labels, and what tokens such as M or
// "refugee" mean. Each row of the table has one meaning in all languages. Pure.

#include <array>
#include <span>
#include <string_view>

namespace symbolon::office {

struct Language {
  std::string_view code;  // ISO 639
  bool right_to_left = false;
};

inline constexpr std::array<Language, 9> kLanguages = {
    {{"en"}, {"th"}, {"bn"}, {"ar", true}, {"vi"}, {"fil"}, {"fr"}, {"es"}, {"pt"}}};

// nullptr when certificates have no such language.
const Language* FindLanguage(std::string_view code);

struct Meaning {
  // "birth" is a type, "birth_date" a label, and "sex:M" a token of a slot.
  std::string_view key;
  std::array<std::string_view, kLanguages.size()> words;  // in the order of kLanguages
};

// Empty when the table does not have the key.
std::string_view WordFor(std::string_view key, const Language& language);

// The parts of the table.
extern const std::span<const Meaning> kLabelMeanings;
extern const std::span<const Meaning> kTokenMeanings;

// A row that lacks a language does not compile.
template <size_t N>
consteval bool HasEveryWord(const std::array<Meaning, N>& meanings) {
  for (const Meaning& meaning : meanings) {
    for (const std::string_view word : meaning.words) {
      if (word.empty()) return false;
    }
  }
  return true;
}

}  // namespace symbolon::office
