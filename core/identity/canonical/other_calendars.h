#pragma once
// Converts dates from non-Gregorian calendars, using ICU. Pure and thread-safe.

#include <chrono>
#include <optional>

#include "identity/canonical/date.h"

namespace symbolon::identity {

// Converts a day of kSolarHijri or kEthiopian. Returns nullopt if that calendar has no such day.
std::optional<std::chrono::year_month_day> GregorianDay(int year, int month, int day, Calendar calendar);

}  // namespace symbolon::identity
