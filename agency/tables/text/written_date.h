#pragma once
// Parses the forms of dates that occur in tables (docs/specification/records.md section 2.5): with a time, with a month
// name, without separators, or as a spreadsheet's serial day number. Pure and thread-safe.

#include <string_view>

#include "identity/canonical/date.h"

namespace symbolon::office {

// Returns the date as YYYY-MM-DD, and agrees with CanonicalDate() on every text that both accept. `format` only
// resolves ambiguity: a date that begins with its year or names its month is read under any format. A time and zone
// after the date are ignored. `format` must not be MRZ. Besides the errors of CanonicalDate(), it can fail with
// kDayNumber, kUnclearDateOrder and kStandInDate.
identity::Canonical<Bytes> ReadDate(ByteView text, const identity::DateFormat& format,
                                    identity::Calendar calendar);

// The order of day, month and year, as far as a date's numbers reveal it.
enum class WrittenOrder : uint8_t {
  kNothing,          // not a date of three numbers, or a date such as 2024-02-02
  kAlike,            // 02/02/2024, 00/07/1985
  kDayFirst,         // 13/02/2024
  kMonthFirst,       // 02/13/2024
  kEither,           // 03/02/2024
  kYearFirst,        // 2024-02-13
  kYearFirstEither,  // 2024-02-03, which is also valid with day and month swapped
};
WrittenOrder OrderOf(ByteView text, identity::Calendar calendar);

// Tells whether the text of an expiry date says that the document has no end, as "lifelong", 99999999 and 31/12/2999
// do.
bool SaysNoEnd(ByteView text);

// Rewrites a date whose year has two digits, such as "28/07/24" or "14 ENE/JAN 20", with a year of this century. Other
// texts stay as they are. Among three numbers, the year is the last one unless `year_first`.
std::string InThisCentury(std::string text, bool year_first);

// Whether this canonical date is a common placeholder for "no date", such as 1900-01-01.
bool IsStandInDate(ByteView date);

}  // namespace symbolon::office
