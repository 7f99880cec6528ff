#pragma once
// A day or a moment, as an auditor writes it.

#include <absl/status/statusor.h>
#include <absl/time/time.h>

#include <cstdint>
#include <string>

namespace symbolon {

// Both ends belong to the period, and count milliseconds since 1970.
struct Period {
  uint64_t first_ms = 0;
  uint64_t last_ms = 0;
  std::string text{};     // This is how it was written.
  absl::TimeZone zone{};  // This decides what the day and the local time are.
};

// "2026-05-03" is a whole day, "2026-05-03T14:30" a minute, and "2026-05-03 14:30:15 UTC" a second. Each is in `zone`, unless
// "UTC" or an offset such as "+07:00" follows. Fails with InvalidArgument: `bad_time` for anything else, and `clocks_change`
// for a time that the zone skips or repeats.
absl::StatusOr<Period> ParsePeriod(const std::string& text, absl::TimeZone zone = absl::UTCTimeZone());

// Takes an IANA name such as "Africa/Nairobi". Fails with InvalidArgument (`bad_time_zone`) if this machine does not know it.
absl::StatusOr<absl::TimeZone> ParseTimeZone(const std::string& name);

}  // namespace symbolon
