#include "identity/display/in_words.h"

#include <fmt/format.h>
#include <unicode/datefmt.h>
#include <unicode/locid.h>
#include <unicode/timezone.h>

#include <chrono>
#include <cstdlib>
#include <map>
#include <memory>

#include "identity/canonical/iso3166.h"

namespace symbolon::identity {
namespace {

// Codes of Doc 9303 for which ICU has a name under another code.
constexpr std::pair<std::string_view, const char*> kOtherCodes[] = {
    {"GBD", "GB"}, {"GBN", "GB"}, {"GBO", "GB"}, {"GBP", "GB"}, {"GBS", "GB"},
    {"RKS", "XK"}, {"UNK", "XK"}, {"EUE", "EU"}, {"UNO", "UN"}, {"UNA", "UN"}};

icu::Locale LocaleOf(std::string_view language) {
  // Versions of ICU differ in the digits that they choose for Arabic.
  if (language == "ar") return icu::Locale("ar@numbers=arab");
  return icu::Locale(language == "en" ? "en-GB" : std::string(language).c_str());
}

std::string Utf8(const icu::UnicodeString& text) {
  std::string out;
  text.toUTF8String(out);
  return out;
}

// ICU needs a quarter of a millisecond to make a format, so each thread keeps those that it has used.
const icu::DateFormat* FormatFor(const char* skeleton, std::string_view language) {
  thread_local std::map<std::pair<std::string, std::string>, std::unique_ptr<icu::DateFormat>> formats;
  std::unique_ptr<icu::DateFormat>& format = formats[{skeleton, std::string(language)}];
  if (!format) {
    UErrorCode error = U_ZERO_ERROR;
    format.reset(icu::DateFormat::createInstanceForSkeleton(skeleton, LocaleOf(language), error));
    // ICU fails only if the installation is broken or there is no memory left.
    if (U_FAILURE(error) || !format) std::abort();
    format->adoptTimeZone(icu::TimeZone::getGMT()->clone());
  }
  return format.get();
}

std::string Formatted(const DateParts& date, const char* skeleton, std::string_view language) {
  const std::chrono::sys_days day =
      std::chrono::year(*date.year) / date.month.value_or(1) / date.day.value_or(1);
  const std::chrono::duration<double, std::milli> since_epoch = day.time_since_epoch();
  icu::UnicodeString text;
  return Utf8(FormatFor(skeleton, language)->format(since_epoch.count(), text));
}

// ICU adds 543 to every year. But until 1940 the Thai year began in April (see Calendar::kBuddhist).
std::string ThaiDate(const DateParts& date) {
  const bool year_not_yet_begun = *date.year <= 1940 && date.month.value_or(12) <= 3;
  std::string text = fmt::format("พ.ศ. {}", *date.year + (year_not_yet_begun ? 542 : 543));
  if (date.month) text = Formatted(date, "LLLL", "th") + " " + text;
  if (date.day) text = fmt::format("{} {}", *date.day, text);
  return text;
}

}  // namespace

std::string CountryInWords(std::string_view code, std::string_view language) {
  // ICU would call the Soviet Union Russia.
  if (IsFormerAlpha3(code)) return "";
  std::string region(code);
  for (const auto& [from, to] : kOtherCodes) {
    if (code == from) region = to;
  }
  const icu::Locale country("", region.c_str());
  icu::UnicodeString text;
  const std::string name = Utf8(country.getDisplayCountry(LocaleOf(language), text));
  if (name == country.getCountry()) return "";
  // An older name may follow: "Myanmar (Burma)".
  return name.ends_with(')') ? name.substr(0, name.rfind(" (")) : name;
}

std::string DateInWords(const DateParts& date, std::string_view language) {
  if (!date.year) return "";
  if (language == "th") return ThaiDate(date);
  if (!date.month) return Formatted(date, "y", language);
  const std::string month = Formatted(date, "yMMMM", language);
  if (!date.day) return month;
  // ICU writes "12 tháng 1, 2024", which no office in Viet Nam does.
  return language == "vi" ? fmt::format("{} {}", *date.day, month) : Formatted(date, "yMMMMd", language);
}

}  // namespace symbolon::identity
