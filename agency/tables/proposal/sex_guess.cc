#include "tables/proposal/sex_guess.h"

#include <algorithm>
#include <string_view>

#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

struct SexCodes {
  std::string_view male;
  std::string_view female;
  std::string_view languages;  // in which a table with both codes can mean nothing else; "*": in all
};

// Of two that fit, the earlier one is the guess. Numbers are always a guess: ISO/IEC 5218 is only one way to count.
constexpr SexCodes kSexCodes[] = {{"M", "F", "*"},  {"H", "F", "fr"},  {"H", "M", "es pt"}, {"M", "V", ""},
                                  {"V", "M", "es"}, {"V", "H", "es"},  {"V", "F", "es"},    {"G", "F", "fr"},
                                  {"L", "P", "id"}, {"L", "B", "fil"}, {"B", "G", ""},      {"M", "W", "de"},
                                  {"M", "K", "sw"}, {"E", "K", "tr"},  {"M", "Z", ""},      {"M", "N", ""},
                                  {"М", "Ж", "*"},  {"Ч", "Ж", "*"},   {"ذ", "ا", "*"},     {"1", "2", ""},
                                  {"1", "0", ""}};

bool IsSexCode(const std::string& folded) {
  const auto is_it = [&](const SexCodes& codes) { return codes.male == folded || codes.female == folded; };
  return (folded.size() == 1 && folded != "X") || std::ranges::any_of(kSexCodes, is_it);
}

bool IsUsedIn(const SexCodes& codes, const std::string& language) {
  return codes.languages == "*" || (!language.empty() && codes.languages.contains(language));
}

}  // namespace

std::set<std::string> GuessSexCodes(Translations& sexes, const std::string& language) {
  std::set<std::string> codes;
  for (const auto& [text, sex] : sexes) {
    if (IsSexCode(Folded(text))) codes.insert(Folded(text));
  }
  const auto present = [&](const SexCodes& pair) {
    return codes.count(std::string(pair.male)) + codes.count(std::string(pair.female));
  };
  const SexCodes& best = *std::ranges::max_element(kSexCodes, {}, [&](const SexCodes& pair) {
    return std::pair(present(pair), IsUsedIn(pair, language));
  });
  // With one code alone, any way of the language that has it may be meant.
  const bool has_rival = std::ranges::any_of(kSexCodes, [&](const SexCodes& pair) {
    const bool is_possible = IsUsedIn(pair, language) || (language.empty() && !pair.languages.empty());
    return is_possible && present(pair) == present(best) &&
           ((pair.female == best.male && codes.contains(std::string(pair.female))) ||
            (pair.male == best.female && codes.contains(std::string(pair.male))));
  });
  std::set<std::string> guessed;
  for (auto& [text, sex] : sexes) {
    const std::string code = Folded(text);
    const bool is_in_pair = code == best.male || code == best.female;
    if (is_in_pair) sex = code == best.male ? "M" : "F";
    if (!sex || (codes.contains(code) && (!is_in_pair || has_rival || !IsUsedIn(best, language))))
      guessed.insert(text);
  }
  // An unknown code may show another language, in which the familiar ones mean something else: in Hungarian, F is a man.
  const bool is_foreign = (language.empty() && sexes.size() == 1 && codes.contains("F")) ||
                          std::ranges::any_of(guessed, [&](const std::string& text) {
                            return present(best) < 2 || codes.contains(Folded(text));
                          });
  for (const auto& [text, sex] : sexes) {
    if (is_foreign && codes.contains(Folded(text))) guessed.insert(text);
  }
  return guessed;
}

}  // namespace symbolon::office
