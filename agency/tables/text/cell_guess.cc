#include "tables/text/cell_guess.h"

#include <absl/container/flat_hash_map.h>
#include <absl/strings/ascii.h>

#include <algorithm>

#include "identity/canonical/value.h"
#include "tables/text/country_names.h"
#include "tables/text/visa_words.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

std::optional<std::string> TokenCell(const std::string& text, const identity::Slot& slot) {
  for (const std::string_view token : slot.enum_values) {
    if (Folded(text) == Folded(token) || SaysCell(text, token)) return std::string(token);
  }
  return std::nullopt;
}

// `words` are as Folded() gives them.
bool WordsMean(const std::string& words, std::string_view meaning) {
  using Meanings = absl::flat_hash_map<std::string, std::vector<std::string_view>>;
  static const Meanings meanings = [] {
    Meanings all;
    for (const Words& row : CellWords()) {
      for (const std::string& word : row.words) all[word].emplace_back(row.meaning);
    }
    return all;
  }();
  const auto found = meanings.find(words);
  return found != meanings.end() && std::ranges::count(found->second, meaning) > 0;
}

}  // namespace

bool SaysCell(std::string_view text, std::string_view meaning) {
  return WordsMean(Folded(text), meaning);
}

bool IsStandInNumber(std::string_view text) {
  if (text.empty() || !absl::ascii_isdigit(text[0]) || (text[0] != '0' && text.size() < 4)) return false;
  return std::ranges::all_of(text,
                             [&](char c) { return c == text[0] || c == ' ' || absl::ascii_ispunct(c); });
}

bool HasNoWord(std::string_view text) {
  return Folded(text).empty();
}

bool IsNone(std::string_view text) {
  const std::string words = Folded(text);
  if (words.empty())
    return text.find("??") == std::string_view::npos && text.find("\uFFFD") == std::string_view::npos;
  return text == "\\N" || WordsMean(words, "none") ||
         (text.find('/') != std::string_view::npos && IsPerhapsNone(text));
}

bool IsPerhapsNone(std::string_view text) {
  // "not in the book". In "No Min-woo" and "Sin Mei", a capital follows.
  constexpr std::string_view kDenials[] = {"not ", "no ",  "non ",   "sin ",  "sans ",
                                           "sem ", "não ", "tidak ", "hindi "};
  const std::string small = absl::AsciiStrToLower(std::string(text.substr(0, 1))) +
                            std::string(text.substr(std::min<size_t>(1, text.size())));
  if (std::ranges::any_of(kDenials, [&](std::string_view word) {
        return small.starts_with(word) && small.size() > word.size() &&
               absl::ascii_islower(small[word.size()]);
      }))
    return true;
  constexpr size_t kLongest = 32;  // saves folding most names
  return text.size() <= kLongest && !text.starts_with('#') && SaysCell(text, "perhaps_none");
}

bool IsProgramsNone(std::string_view text) {
  constexpr std::string_view kSpellings[] = {"\\N",  "NULL", "null",      "(null)", "<null>",
                                             "NA",   "<NA>", "NaN",       "nan",    "NaT",
                                             "None", "nil",  "undefined", "inf",    "-inf"};
  return std::ranges::find(kSpellings, text) != std::end(kSpellings);
}

bool BeginsWithTotal(std::string_view text) {
  const std::string words = Folded(text);
  return SaysCell(words, "total") || SaysCell(words.substr(0, words.find(' ')), "total");
}

bool IsYes(std::string_view text) {
  return SaysCell(text, "yes");
}

Translations TranslateCells(const std::vector<std::pair<std::string, size_t>>& values,
                            const identity::Slot& slot, const std::string& country,
                            const FindProvinces& find_provinces, bool& sure) {
  Translations all;
  std::vector<std::string> provinces;
  for (const auto& [text, rows] : values) {
    // An unknown sex is X, but "?" says nothing, and "X?" is a doubt that only the register can settle.
    if (text.find('?') != std::string::npos || HasNoWord(text) ||
        (slot.type != identity::ValueType::kSex && IsNone(text)))
      continue;
    std::optional<std::string>& result = all[text];
    const identity::Canonical<Bytes> value =
        slot.name == "entries" ? VisaTermIn(slot, text) : identity::CanonicalValue(slot, text);
    if (value.ok()) {
      result = *value;
    } else if (slot.type == identity::ValueType::kCountry || slot.type == identity::ValueType::kPastCountry) {
      result = CountryCell(text, sure);
    } else if (slot.type == identity::ValueType::kSubdivision) {
      provinces.push_back(text);
    } else {
      result = TokenCell(text, slot);
    }
  }
  if (!provinces.empty() && find_provinces) {
    for (const auto& [name, code] : find_provinces(provinces, country)) all[name] = code;
  }
  return all;
}

}  // namespace symbolon::office
