#pragma once
// Canonical form of `date` and `partial_date` (docs/specification/records.md section 2.5): ten bytes YYYY-MM-DD of the
// proleptic Gregorian calendar, with XX or XXXX for unknown parts. The mapping file declares order and
// calendar. Nothing is guessed.

#include <optional>

#include "identity/canonical/text.h"

namespace symbolon::identity {

enum class Calendar : uint8_t {
  kGregorian,
  // The Thai solar calendar. Its year BE is the year BE - 543. Until BE 2483 the year began in April, so its
  // last three months, January to March, are in the year BE - 542.
  kBuddhist,
  kSolarHijri,  // of Iran and Afghanistan
  kEthiopian,   // it has 13 months
};

// The names in mapping files: "gregorian", "buddhist", "solar_hijri", "ethiopian".
std::string_view CalendarName(Calendar calendar);
std::optional<Calendar> CalendarNamed(std::string_view name);

// How a spreadsheet counts days.
enum class DayCount : uint8_t {
  kExcel1900,  // day 1 is 1 January 1900, and day 60 a 29 February that never was
  kCalc1900,   // LibreOffice: the same from March 1900 on, and without that day
  k1904,       // day 0 is 1 January 1904
};

// The order in which a file writes the parts of a date.
class DateFormat {
 public:
  // YYYY-MM-DD.
  DateFormat() = default;
  // Parses a format with YYYY once, and MM or MONTH and DD at most once, separated by '-', '/', '.' or
  // a space. DD needs a month. YYYYMMDD, DDMMYYYY and MMDDYYYY need no separators. "MRZ" is YYMMDD as in a
  // machine-readable zone. "DAYS1900" and "DAYS1904" are the day numbers of spreadsheets. Gives nothing for any
  // other format.
  static std::optional<DateFormat> Parse(std::string_view format);

  // "YMD", "DMY", "MY"...
  const std::string& order() const { return order_; }
  bool is_mrz() const { return text_ == "MRZ"; }
  // Only ReadDate() (import/written_date.h) reads these two kinds.
  bool is_compact() const { return is_compact_; }
  std::optional<DayCount> days() const { return days_; }
  // As it was parsed.
  const std::string& text() const { return text_; }

 private:
  std::string order_ = "YMD";
  std::string text_ = "YYYY-MM-DD";
  bool is_compact_ = false;
  std::optional<DayCount> days_;
};

// Reads a date that may be partial. Digits of any script and Thai month names, long or short, are understood.
// The marks 0, 00, 0000, X, ? and _ mean unknown. If parts are missing, they are the day, or the day and the
// month: "08/2023" in a DD/MM/YYYY column is a month. `format` must not be MRZ. Refuses with kBadDate,
// kDayWithoutMonth, kTwoDigitYear, kYearOutOfRange or kPartialInCalendar.
Canonical<Bytes> CanonicalDate(ByteView value, const DateFormat& format = {},
                               Calendar calendar = Calendar::kGregorian);

enum class MrzDateKind : uint8_t { kBirth, kExpiry };

// Reads YYMMDD, with "<<" for unknown parts (Doc 9303-3 section 4.8). The year is 20YY, or for a birth 19YY
// if 20YY would be after `current_year`.
Canonical<Bytes> CanonicalMrzDate(ByteView value, MrzDateKind kind, int current_year);

// The parts of a canonical date. There is no month without a year and no day without a month.
struct DateParts {
  std::optional<int> year;
  std::optional<int> month;
  std::optional<int> day;

  bool full() const { return day.has_value(); }
};

// Gives nothing unless `value` is a canonical partial date.
std::optional<DateParts> ParseCanonicalDate(ByteView value);

// The day of a spreadsheet's day number, whose fraction is the time. Nothing outside the years 1 to 9999.
std::optional<DateParts> DayOfNumber(double number, DayCount days);

// The ten bytes of the canonical form.
Bytes FormatDate(const DateParts& parts);

}  // namespace symbolon::identity
