#include "tables/text/written_date.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <charconv>
#include <vector>

#include "identity/canonical/plain.h"
#include "tables/text/cell_guess.h"
#include "tables/text/date_words.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kDecimalDigits = "0123456789";
constexpr size_t kCompactDigits = 8;

bool IsAllDigits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, absl::ascii_isdigit);
}

size_t EndOfDigits(std::string_view text, size_t from) {
  return std::min(text.size(), text.find_first_not_of(kDecimalDigits, from));
}

std::string WithAsciiDigits(ByteView text) {
  if (std::ranges::all_of(text, absl::ascii_isascii)) return std::string(text);
  const identity::Canonical<std::u32string> points = identity::DecodeUtf8(text);
  return points.ok() ? identity::EncodeUtf8(identity::AsciiDigits(*points)) : "";
}

// Without "T10:15:02.120Z" or "9:15 PM". The date may follow the time, or go on after it: "Feb 21 00:00:00 UTC 2024".
std::string WithoutTime(const std::string& text) {
  if (EndOfDigits(text, 0) == kCompactDigits + 6 ||
      (EndOfDigits(text, 0) == kCompactDigits && text.size() > kCompactDigits && text[kCompactDigits] == 'T'))
    return text.substr(0, kCompactDigits);
  // "14h30" and "14.30", after a whole date.
  const size_t hour = text.rfind(' ') + 1, sign = EndOfDigits(text, hour);
  if (hour > kCompactDigits && sign > hour && sign <= hour + 2 && sign < text.size() &&
      (text[sign] == 'h' || text[sign] == '.') && EndOfDigits(text, sign + 1) == sign + 3)
    return text.substr(0, hour - 1);
  for (size_t colon = text.find(':', 1); colon != std::string::npos; colon = text.find(':', colon + 1)) {
    const size_t start = text.find_last_not_of(kDecimalDigits, colon - 1) + 1;
    if (start == colon || colon - start > 2 || EndOfDigits(text, colon + 1) != colon + 3) continue;
    std::string date = text.substr(0, start);
    if (date.size() > 1 && date.back() == 'T' && absl::ascii_isdigit(date[date.size() - 2])) date.pop_back();
    date.resize(date.find_last_not_of(" ,:+-") + 1);
    const size_t space = text.rfind(' ');
    std::string last = space == std::string::npos || space < colon ? "" : text.substr(space + 1);
    if (date.empty()) return last;
    return last.size() == 4 && IsAllDigits(last) ? absl::StrCat(date, " ", last) : date;
  }
  return text;
}

identity::DateFormat FormatNamed(const char* format) {
  return identity::DateFormat::Parse(format).value_or(identity::DateFormat());
}

// Workbooks store the Gregorian day, whatever calendar their cells show. The years tell, except for the Ethiopian one.
identity::Canonical<Bytes> ReadYearFirst(const std::string& text, identity::Calendar calendar) {
  identity::Canonical<Bytes> date = identity::CanonicalDate(text, {}, calendar);
  const bool is_iso = text.size() >= 7 && EndOfDigits(text, 0) == 4 && text[4] == '-';
  if (date.ok() || !is_iso || calendar == identity::Calendar::kEthiopian ||
      date.reject() != identity::RejectCode::kYearOutOfRange)
    return date;
  return identity::CanonicalDate(text);
}

// No eight digits are a Gregorian date both with the year first and with the year last.
identity::Canonical<Bytes> ReadCompact(const std::string& digits, const identity::DateFormat& format,
                                       identity::Calendar calendar) {
  const std::string year_first = digits.substr(0, 4) + "/" + digits.substr(4, 2) + "/" + digits.substr(6);
  const std::string year_last = digits.substr(0, 2) + "/" + digits.substr(2, 2) + "/" + digits.substr(4);
  const bool is_year_first = format.order().starts_with('Y');
  identity::Canonical<Bytes> date =
      identity::CanonicalDate(is_year_first ? year_first : year_last, format, calendar);
  if (date.ok()) return date;
  if (is_year_first) {
    const bool fits = identity::CanonicalDate(year_last, FormatNamed("DD/MM/YYYY"), calendar).ok() ||
                      identity::CanonicalDate(year_last, FormatNamed("MM/DD/YYYY"), calendar).ok();
    return fits ? identity::RejectCode::kUnclearDateOrder : date;
  }
  identity::Canonical<Bytes> other = identity::CanonicalDate(year_first, {}, calendar);
  return other.ok() ? other : date;
}

identity::Canonical<Bytes> ReadDayNumber(double number, bool may_be_year,
                                         const identity::DateFormat& format) {
  const std::optional<identity::DayCount> days = format.days();
  if (!days || may_be_year) return identity::RejectCode::kDayNumber;
  const std::optional<identity::DateParts> day = identity::DayOfNumber(number, *days);
  return day ? identity::CanonicalDate(identity::FormatDate(*day)) : identity::RejectCode::kYearOutOfRange;
}

// "21 de febrero de 2024", "ngày 21 tháng 2 năm 2024". Every word must be known: "about 1987" is no date.
identity::Canonical<Bytes> ReadWithWords(const std::string& text, const identity::DateFormat& format,
                                         identity::Calendar calendar) {
  if (text.find_first_of("?_<") != std::string::npos) return identity::RejectCode::kBadDate;
  if (text.contains("年") || text.contains("년"))
    return identity::CanonicalDate(
        absl::StrReplaceAll(
            text, {{"年", "/"}, {"月", "/"}, {"日", ""}, {"년", "/"}, {"월", "/"}, {"일", ""}, {" ", ""}}),
        {}, calendar);
  static const std::string buddhist_era = Folded("พ.ศ."), common_era = Folded("ค.ศ."),
                           ethiopian_era = Folded("ዓ.ም");
  const std::string& era = calendar == identity::Calendar::kBuddhist    ? buddhist_era
                           : calendar == identity::Calendar::kEthiopian ? ethiopian_era
                                                                        : common_era;
  std::string folded = absl::StrReplaceAll(Folded(text) + " ", {{era, " "}});
  if (calendar == identity::Calendar::kEthiopian)
    absl::StrReplaceAll({{" E C ", " "}, {" EC ", " "}}, &folded);
  const std::vector<std::string> words = absl::StrSplit(folded, ' ', absl::SkipEmpty());
  std::vector<std::string> numbers;
  std::string name;
  bool counts_months = false;
  for (const std::string& word : words) {
    if (IsAllDigits(word) || word == "XX") {
      numbers.push_back(word);
    } else if (word == "THANG" || word == "THG") {
      counts_months = true;
    } else if (!IsFillerOfDates(word)) {
      name += word;
    }
  }
  if (name.empty()) {
    if (numbers.size() != 3 && !(counts_months && numbers.size() == 2)) return identity::RejectCode::kBadDate;
    return identity::CanonicalDate(absl::StrJoin(numbers, "/"),
                                   counts_months ? FormatNamed("DD/MM/YYYY") : format, calendar);
  }
  const std::optional<int> month = MonthNamed(name, calendar);
  if (!month || numbers.empty() || numbers.size() > 2) return identity::RejectCode::kBadDate;
  if (numbers.front().size() < 4) std::ranges::reverse(numbers);
  numbers.insert(numbers.begin() + 1, std::to_string(*month));
  return identity::CanonicalDate(absl::StrJoin(numbers, "/"), {}, calendar);
}

// 45343, or 45343.5 for its noon. "8.2019" is a month.
std::optional<double> AsDayNumber(std::string text, const identity::DateFormat& format) {
  const size_t digits = EndOfDigits(text, text.starts_with('-') ? 1 : 0);
  if (digits > 5 || (digits < 5 && (!format.days() || (digits < 3 && digits < text.size()))))
    return std::nullopt;
  std::ranges::replace(text, ',', '.');
  double number = 0;
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number, std::chars_format::fixed);
  return digits > 0 && read.ec == std::errc() && read.ptr == end ? std::optional(number) : std::nullopt;
}

WrittenOrder OrderOfNumbers(const std::array<identity::WrittenNumber, 3>& numbers,
                            identity::Calendar calendar) {
  const bool year_first = numbers[0].digits == 4;
  if (year_first == (numbers[2].digits == 4)) return WrittenOrder::kNothing;
  const int first = numbers[year_first ? 1 : 0].value, second = numbers[year_first ? 2 : 1].value;
  const int months = calendar == identity::Calendar::kEthiopian ? 13 : 12;
  const auto [low, high] = std::minmax(first, second);
  if (low > months || high > 31) return WrittenOrder::kNothing;
  if (low == high || low == 0) return year_first ? WrittenOrder::kNothing : WrittenOrder::kAlike;
  if (year_first) return high > months ? WrittenOrder::kYearFirst : WrittenOrder::kYearFirstEither;
  if (high <= months) return WrittenOrder::kEither;
  return first == high ? WrittenOrder::kDayFirst : WrittenOrder::kMonthFirst;
}

}  // namespace

identity::Canonical<Bytes> ReadDate(ByteView text, const identity::DateFormat& format,
                                    identity::Calendar calendar) {
  identity::Canonical<Bytes> date = identity::CanonicalDate(text, format, calendar);
  // CanonicalDate() would take the name of a Thai month for a day, if the format has that there.
  const bool may_name_month =
      format.order().starts_with("MD") && !std::ranges::all_of(text, absl::ascii_isascii);
  if (date.ok() && !format.days() && !may_name_month) return date;
  std::string day = WithoutTime(WithAsciiDigits(text));
  if (may_name_month) {
    identity::Canonical<Bytes> with_words = ReadWithWords(day, format, calendar);
    if (with_words.ok()) return with_words;
  }
  if (const std::optional<double> number = AsDayNumber(day, format))
    return ReadDayNumber(*number, date.ok() && *number != 0, format);
  if (date.ok()) return date;
  // A spreadsheet has removed the zero in front.
  if (format.is_compact() && day.size() + 1 == kCompactDigits && IsAllDigits(day)) day.insert(0, "0");
  if (day.size() == kCompactDigits && day.find_first_not_of("0123456789X?") == std::string::npos)
    return ReadCompact(day, format, calendar);
  if (format.is_compact() && format.order() == "YMD" && day.size() == 6 && IsAllDigits(day))
    return identity::CanonicalDate(day.insert(4, "/"), {}, calendar);
  if (day.size() == 6 && IsAllDigits(day)) return identity::RejectCode::kTwoDigitYear;
  if (day.starts_with("0001-01-01") || day.starts_with("9999-12-31") || day.ends_with("/0001") ||
      day.ends_with("/9999"))
    return identity::RejectCode::kStandInDate;
  // Statisticians write 99 for a day or month that is not known.
  for (size_t at = 0; at < day.size(); at = EndOfDigits(day, at) + 1) {
    if (day.size() == 10 && EndOfDigits(day, at) == at + 2 && day.compare(at, 2, "99") == 0)
      day.replace(at, 2, "00");
  }
  date = identity::CanonicalDate(day, format, calendar);
  if (date.ok()) return date;
  if (day.find_first_not_of("0123456789X?_-/. ") != std::string::npos) {
    const identity::Canonical<Bytes> with_words = ReadWithWords(day, format, calendar);
    return with_words.ok() || with_words.reject() != identity::RejectCode::kBadDate ? with_words : date;
  }
  if (EndOfDigits(day, 0) == 4) return ReadYearFirst(day, calendar);
  const bool has_year_last = identity::CanonicalDate(day, FormatNamed("DD/MM/YYYY"), calendar).ok() ||
                             identity::CanonicalDate(day, FormatNamed("MM/DD/YYYY"), calendar).ok();
  return has_year_last && format.order().starts_with('Y') ? identity::RejectCode::kUnclearDateOrder : date;
}

WrittenOrder OrderOf(ByteView text, identity::Calendar calendar) {
  if (const auto numbers = identity::ThreeNumbers(text)) return OrderOfNumbers(*numbers, calendar);
  const std::string day = WithoutTime(WithAsciiDigits(text));
  std::vector<std::string> parts = absl::StrSplit(day, absl::ByAnyChar("-/. "), absl::SkipEmpty());
  // No year of any calendar ends like a day of the year.
  if (day.size() == kCompactDigits && IsAllDigits(day) && day.substr(4) > "1331")
    parts = {day.substr(0, 2), day.substr(2, 2), day.substr(4)};
  const auto is_part = [](const std::string& part) { return part.size() <= 4 && IsAllDigits(part); };
  if (parts.size() != 3 || !std::ranges::all_of(parts, is_part)) return WrittenOrder::kNothing;
  std::array<identity::WrittenNumber, 3> numbers;
  for (size_t i = 0; i < numbers.size(); ++i)
    numbers[i] = {std::stoi(parts[i]), static_cast<int>(parts[i].size())};
  return OrderOfNumbers(numbers, calendar);
}

bool SaysNoEnd(ByteView text) {
  constexpr std::string_view kLastDayOfSpreadsheets = "2958465";
  const std::string written = WithoutTime(WithAsciiDigits(text));
  std::string digits = written;
  std::erase_if(digits, [](char c) { return !absl::ascii_isdigit(c); });
  if (digits.empty()) return SaysCell(text, "no_end");
  if (digits == kLastDayOfSpreadsheets ||
      (digits.size() >= 4 && digits.find_first_not_of('9') == std::string::npos))
    return true;
  // With another day, such a year is more likely a slip.
  for (const std::string_view year : {"9999", "9998", "2999", "2199", "3000", "4712"}) {
    if (!digits.starts_with(year) && !digits.ends_with(year)) continue;
    // 471231 and 47-12-31 are real dates with a short year.
    if (!written.contains(year) || (digits == written && digits.size() == 6)) continue;
    const std::string day =
        digits.starts_with(year) ? digits.substr(year.size()) : digits.substr(0, digits.size() - year.size());
    if (day == "1231" || day == "3112" || day == "0101" || day == "11" || day == "31") return true;
  }
  return false;
}

std::string InThisCentury(std::string text, bool year_first) {
  // A passport prints its month in two languages.
  if (const size_t slash = text.find('/'); slash != std::string::npos && slash > 0 &&
                                           !absl::ascii_isdigit(text[slash - 1]) && slash == text.rfind('/'))
    text = absl::StrCat(text.substr(0, EndOfDigits(text, 0)), " ",
                        absl::StripAsciiWhitespace(text.substr(slash + 1)));
  const std::string day = WithoutTime(text);
  const size_t first_end = EndOfDigits(day, 0), last = day.find_last_not_of(kDecimalDigits) + 1;
  if (last + 2 != day.size() || first_end > 2 || last <= first_end + 1) return text;
  const bool has_only_numbers = day.find_first_not_of("0123456789-/. ") == std::string::npos;
  return std::string(day).insert(year_first && has_only_numbers ? 0 : last, "20");
}

bool IsStandInDate(ByteView date) {
  // Where spreadsheets, databases and Unix begin to count. West of Greenwich, Unix begins a day earlier.
  constexpr std::string_view kStandIns[] = {"1858-11-17", "1899-12-30", "1899-12-31",
                                            "1900-01-XX", "1900-01-01", "1901-01-01",
                                            "1904-01-01", "1969-12-31", "1970-01-01"};
  return date.size() == kStandIns[0].size() && std::ranges::any_of(kStandIns, [&](std::string_view one) {
           return date[2] == one[2] && date[3] == one[3] && date == one;
         });
}

}  // namespace symbolon::office
