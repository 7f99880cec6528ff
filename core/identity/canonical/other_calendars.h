#pragma once
// Days of the calendars whose years and months are not the Gregorian ones. ICU converts them. Pure and thread-safe.

#include <chrono>
#include <optional>

#include "identity/canonical/date.h"

namespace symbolon::identity {

// `calendar` is kSolarHijri or kEthiopian. Nothing if it has no such day.
std::optional<std::chrono::year_month_day> GregorianDay(int year, int month, int day, Calendar calendar);

}  // namespace symbolon::identity
