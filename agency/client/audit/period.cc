#include "client/audit/period.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>
#include <absl/time/civil_time.h>
#include <fmt/format.h>

#include <utility>

#include "base/error_reason.h"

namespace symbolon {
namespace {

constexpr int64_t kSecondsOfCivilDay = 86'400;

absl::Status NoPeriodError(const std::string& text, absl::TimeZone zone) {
  const std::string where = zone == absl::UTCTimeZone()
                                ? "UTC, and add an offset such as +07:00 for a local time"
                                : "the time zone " + zone.name();
  return WithReason(
      absl::InvalidArgumentError(fmt::format(
          "{} is no day or time since 1970. Write 2026-05-03 or 2026-05-03T14:30 for {}", text, where)),
      "bad_time");
}

// `end` is the first moment after the period.
absl::StatusOr<Period> PeriodBetween(absl::Time first, absl::Time end, const std::string& text,
                                     absl::TimeZone zone) {
  if (first < absl::UnixEpoch() || end <= first) return NoPeriodError(text, zone);
  return Period{static_cast<uint64_t>(absl::ToUnixMillis(first)),
                static_cast<uint64_t>(absl::ToUnixMillis(end)) - 1, text, zone};
}

absl::StatusOr<Period> LocalPeriod(absl::CivilSecond first, int64_t seconds, const std::string& text,
                                   absl::TimeZone zone) {
  const absl::Time start = absl::FromCivil(first, zone);
  // A day is longer or shorter when the clocks change.
  if (seconds == kSecondsOfCivilDay)
    return PeriodBetween(start, absl::FromCivil(first + seconds, zone), text, zone);
  if (zone.At(first).kind == absl::TimeZone::TimeInfo::UNIQUE)
    return PeriodBetween(start, start + absl::Seconds(seconds), text, zone);
  return WithReason(absl::InvalidArgumentError(fmt::format(
                        "the clocks of {} skip or repeat {}. Ask about the whole day, or add an offset such "
                        "as +02:00",
                        zone.name(), text)),
                    "clocks_change");
}

}  // namespace

absl::StatusOr<Period> ParsePeriod(const std::string& text, absl::TimeZone zone) {
  const std::pair<std::string, int64_t> formats_and_seconds[] = {
      {"%Y-%m-%d", kSecondsOfCivilDay}, {"%Y-%m-%d %H:%M", 60}, {"%Y-%m-%d %H:%M:%S", 1}};
  const std::string plain = absl::StrReplaceAll(text, {{" UTC", "Z"}, {"T", " "}});
  // The parser would also take a year with two digits, and words such as "infinite-future".
  if (plain.size() < 10 || plain[4] != '-' || plain[7] != '-') return NoPeriodError(text, zone);
  for (const auto& [format, seconds] : formats_and_seconds) {
    absl::Time time;
    if (absl::ParseTime(format, plain, &time, nullptr))
      return LocalPeriod(absl::ToCivilSecond(time, absl::UTCTimeZone()), seconds, text, zone);
    if (absl::ParseTime(format + "%Ez", plain, &time, nullptr))
      return PeriodBetween(time, time + absl::Seconds(seconds), text, zone);
  }
  return NoPeriodError(text, zone);
}

absl::StatusOr<absl::TimeZone> ParseTimeZone(const std::string& name) {
  // The library would also take a path, or "localtime", which mean something else on another auditor's machine.
  const bool is_name =
      !name.empty() && absl::ascii_isupper(static_cast<unsigned char>(name[0])) && !name.contains('.');
  absl::TimeZone zone;
  if (is_name && absl::LoadTimeZone(name, &zone)) return zone;
  return WithReason(absl::InvalidArgumentError(fmt::format(
                        "this machine knows no time zone \"{}\". Write a name such as Africa/Nairobi, and "
                        "check that the package tzdata is installed",
                        name)),
                    "bad_time_zone");
}

}  // namespace symbolon
