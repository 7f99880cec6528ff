#include "identity/canonical/other_calendars.h"

#include <unicode/calendar.h>

#include <map>
#include <memory>

namespace symbolon::identity {

std::optional<std::chrono::year_month_day> GregorianDay(int year, int month, int day, Calendar calendar) {
  constexpr int32_t kJulianDayOf1970 = 2'440'588;
  thread_local std::map<Calendar, std::unique_ptr<icu::Calendar>> converters;
  std::unique_ptr<icu::Calendar>& converter = converters[calendar];
  UErrorCode status = U_ZERO_ERROR;
  if (converter == nullptr) {
    const icu::Locale locale(calendar == Calendar::kSolarHijri ? "@calendar=persian" : "@calendar=ethiopic");
    converter.reset(icu::Calendar::createInstance(*icu::TimeZone::getGMT(), locale, status));
    if (converter == nullptr) return std::nullopt;
  }
  converter->clear();
  converter->set(UCAL_EXTENDED_YEAR, year);
  converter->set(UCAL_MONTH, month - 1);
  converter->set(UCAL_DATE, day);
  const int32_t julian = converter->get(UCAL_JULIAN_DAY, status);
  // ICU carries a day that does not exist into the next month.
  const bool exists =
      converter->get(UCAL_MONTH, status) == month - 1 && converter->get(UCAL_DATE, status) == day;
  if (U_FAILURE(status) || !exists) return std::nullopt;
  return std::chrono::sys_days(std::chrono::days(julian - kJulianDayOf1970));
}

}  // namespace symbolon::identity
