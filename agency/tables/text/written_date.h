#pragma once
// Dates as tables have them (docs/specification/records.md section 2.5): with a time, with the name of the month, without
// separators, or as a spreadsheet's day number. Pure and thread-safe.

#include <string_view>

#include "identity/canonical/date.h"

namespace symbolon::office {

// Gives what CanonicalDate() gives, where that reads the text. `format` decides only what the text leaves open: a date
// that begins with its year or names its month is read in any format. The day is the one that is written, whatever
// time and zone follow. `format` must not be MRZ. Also refuses with kDayNumber, kUnclearDateOrder and kStandInDate.
identity::Canonical<Bytes> ReadDate(ByteView text, const identity::DateFormat& format,
                                    identity::Calendar calendar);

// What the numbers of a date show about their order.
enum class WrittenOrder : uint8_t {
  kNothing,          // no date of three numbers, or 2024-02-02
  kAlike,            // 02/02/2024, 00/07/1985
  kDayFirst,         // 13/02/2024
  kMonthFirst,       // 02/13/2024
  kEither,           // 03/02/2024
  kYearFirst,        // 2024-02-13
  kYearFirstEither,  // 2024-02-03: it would be a date with day and month exchanged, too
};
WrittenOrder OrderOf(ByteView text, identity::Calendar calendar);

// Tells whether the text of an expiry date says that the document has no end, as "lifelong", 99999999 and 31/12/2999 do.
bool SaysNoEnd(ByteView text);

// Rewrites a date whose year has two digits, such as "28/07/24" or "14 ENE/JAN 20", with a year of this century. Other texts
// stay as they are. Among three numbers, the year is the last one unless `year_first`.
std::string InThisCentury(std::string text, bool year_first);

// Whether programs write this canonical date for "no date", as 1900-01-01.
bool IsStandInDate(ByteView date);

}  // namespace symbolon::office
