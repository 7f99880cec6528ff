#include "tables/text/foreign_words.h"

#include <absl/container/flat_hash_map.h>
#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <unicode/dtfmtsym.h>
#include <unicode/locid.h>
#include <unicode/resbund.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "identity/canonical/date.h"
#include "identity/canonical/iso3166.h"
#include "tables/text/date_words.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

using MonthsByName = std::map<std::string, int>;

constexpr std::string_view kEnglishMonths[] = {"January",   "February", "March",    "April",
                                               "May",       "June",     "July",     "August",
                                               "September", "October",  "November", "December"};

// Serbian and Uzbek have a locale for each script.
std::vector<icu::Locale> LocalesOfLanguages() {
  std::vector<icu::Locale> locales;
  int32_t count = 0;
  const icu::Locale* const all = icu::Locale::getAvailableLocales(count);
  for (int32_t i = 0; i < count; ++i) {
    if (std::string_view(all[i].getLanguage()).size() == 2 && *all[i].getCountry() == '\0')
      locales.push_back(all[i]);
  }
  return locales;
}

std::string InSmallLetters(icu::UnicodeString text) {
  std::string small;
  // Turkish has two letters i, and their capitals fold differently.
  return text.findAndReplace(u"İ", u"i").findAndReplace(u"ı", u"i").foldCase().toUTF8String(small);
}

// A name of several countries has no code.
const absl::flat_hash_map<std::string, std::string_view>& CountriesOfAllLanguages() {
  static const auto codes = [] {
    absl::flat_hash_map<std::string, std::string_view> all;
    for (const icu::Locale& locale : LocalesOfLanguages()) {
      UErrorCode error = U_ZERO_ERROR;
      const icu::ResourceBundle regions("ICUDATA-region", locale, error);
      for (icu::ResourceBundle table = regions.get("Countries", error);
           U_SUCCESS(error) && table.hasNext();) {
        const icu::ResourceBundle region = table.getNext(error);
        const std::optional<std::string_view> code = identity::Alpha3Of(region.getKey());
        if (!code) continue;
        const auto found = all.emplace(InSmallLetters(region.getString(error)), *code).first;
        if (found->second != *code) found->second = {};
      }
    }
    return all;
  }();
  return codes;
}

void AddMonthsOfLocale(const icu::Locale& locale, MonthsByName& months) {
  using Names = icu::DateFormatSymbols;
  UErrorCode error = U_ZERO_ERROR;
  const Names symbols(locale, "gregorian", error);
  if (U_FAILURE(error)) return;
  for (const auto context : {Names::FORMAT, Names::STANDALONE}) {
    for (const auto width : {Names::WIDE, Names::ABBREVIATED}) {
      int32_t count = 0;
      const icu::UnicodeString* const names = symbols.getMonths(count, context, width);
      for (int32_t i = 0; i < count; ++i) {
        std::string name;
        name = Folded(names[i].toUTF8String(name));
        std::erase(name, ' ');
        // Without their accents, two names may be the same.
        const auto found = months.emplace(name, i + 1).first;
        if (found->second != i + 1) found->second = 0;
      }
    }
  }
}

const std::map<std::string, MonthsByName>& MonthsByLanguage() {
  static const auto languages = [] {
    std::map<std::string, MonthsByName> all;
    for (const icu::Locale& locale : LocalesOfLanguages())
      AddMonthsOfLocale(locale, all[locale.getLanguage()]);
    for (auto& [language, months] : all)
      std::erase_if(months, [](const auto& one) { return one.second == 0; });
    return all;
  }();
  return languages;
}

struct DateWithMonthName {
  std::string day, month, year;
};

// A single letter stands for "year" or "day", as in "2024 r." and "2024 m. kovo 5 d.".
std::optional<DateWithMonthName> SplitAtMonthName(const std::string& text) {
  constexpr size_t kDigitsOfYear = 4;
  DateWithMonthName date;
  for (const std::string& word :
       std::vector<std::string>(absl::StrSplit(Folded(text), ' ', absl::SkipEmpty()))) {
    if (std::ranges::all_of(word, absl::ascii_isdigit)) {
      std::string& part = word.size() == kDigitsOfYear ? date.year : date.day;
      if (!part.empty()) return std::nullopt;
      part = word;
    } else if (icu::UnicodeString::fromUTF8(word).length() > 1 && word != "ROKU" && word != "ГОДА" &&
               word != "РОКУ") {
      date.month += word;
    }
  }
  if (date.day.empty() || date.month.empty() || date.year.empty()) return std::nullopt;
  return date;
}

std::string LanguageOfCountry(const std::string& country) {
  if (country.empty()) return "";
  UErrorCode error = U_ZERO_ERROR;
  icu::Locale locale("und", country.c_str());
  locale.addLikelySubtags(error);
  return locale.getLanguage();
}

}  // namespace

std::optional<std::string> CountryInAnyLanguage(const std::string& text) {
  constexpr size_t kShortestName = 4;
  if (text.size() < kShortestName) return std::nullopt;
  const auto& codes = CountriesOfAllLanguages();
  const auto found = codes.find(InSmallLetters(icu::UnicodeString::fromUTF8(text)));
  if (found == codes.end() || found->second.empty()) return std::nullopt;
  return std::string(found->second);
}

std::string LanguageOfMonths(const std::vector<std::string>& texts, const std::string& country) {
  std::set<std::string> names;
  for (const std::string& text : texts) {
    if (const std::optional<DateWithMonthName> date = SplitAtMonthName(text)) names.insert(date->month);
  }
  size_t most = std::ranges::count_if(names, [](const std::string& name) {
    return MonthNamed(name, identity::Calendar::kGregorian).has_value();
  });
  if (most == names.size()) return "";
  std::map<std::string, MonthsByName> best;
  for (const auto& [language, months] : MonthsByLanguage()) {
    MonthsByName known = months;
    std::erase_if(known, [&](const auto& month) { return !names.contains(month.first); });
    if (known.size() > most) best.clear();
    if (known.size() < most || (known.size() == most && best.empty())) continue;
    most = known.size();
    best[language] = std::move(known);
  }
  if (std::string own = LanguageOfCountry(country); best.contains(own)) return own;
  // "Listopada" is November in Polish, and October in Croatian.
  const auto agrees = [&](const auto& one) { return one.second == best.begin()->second; };
  return !best.empty() && std::ranges::all_of(best, agrees) ? best.begin()->first : "";
}

std::string WithEnglishMonth(const std::string& text, const std::string& language) {
  const std::optional<DateWithMonthName> date = language.empty() ? std::nullopt : SplitAtMonthName(text);
  if (!date) return text;
  const auto months = MonthsByLanguage().find(language);
  if (months == MonthsByLanguage().end() || !months->second.contains(date->month)) return text;
  return absl::StrCat(date->day, " ", std::string(kEnglishMonths[months->second.at(date->month) - 1]), " ",
                      date->year);
}

}  // namespace symbolon::office
