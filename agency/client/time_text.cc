#include "client/time_text.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace symbolon {

std::string AgeText(uint64_t ms) {
  const uint64_t seconds = ms / 1000, minutes = seconds / 60, hours = minutes / 60;
  if (hours >= 48) return fmt::format("{} days", hours / 24);
  if (minutes >= 120) return fmt::format("{} h", hours);
  if (seconds >= 120) return fmt::format("{} min", minutes);
  return fmt::format("{} s", seconds);
}

std::string TimeText(uint64_t ms) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(static_cast<std::time_t>(ms / 1000)));
}

}  // namespace symbolon
