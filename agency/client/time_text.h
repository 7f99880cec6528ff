#pragma once
// Writes times and durations for people. The functions read neither a clock nor the time zone.

#include <cstdint>
#include <string>

namespace symbolon {

// "3 min", "9 h", "12 days": for ages.
std::string AgeText(uint64_t ms);
// "2026-11-24 02:28:45 UTC".
std::string TimeText(uint64_t ms);

}  // namespace symbolon
