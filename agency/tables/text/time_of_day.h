#pragma once
// Recovers local dates from timestamps. A program that converts dates to UTC writes midnight in Bangkok as 17:00 of the
// day before.

#include <cstdint>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon::office {

// These convert between a UTC offset in minutes east of Greenwich and its name, such as "+07:00".
std::optional<int> OffsetNamed(std::string_view name);
std::string OffsetName(int offset);

// Returns the date of the timestamp `text` at this UTC offset. `date` must be the result of ReadDate(text), and is
// returned unchanged if the timestamp names a zone other than UTC.
Bytes LocalDate(Bytes date, ByteView text, int offset);

// Detects a column whose timestamps are the midnights of another time zone.
class ShiftedMidnights {
 public:
  // Call this for each cell of the column.
  void Count(ByteView text);
  // Returns that time zone's offset, if one was detected. An offset of 12 hours is doubtful, because some programs
  // store dates as noon UTC on purpose, to keep time zones from changing the day.
  std::optional<int> offset() const;
  // Tells whether an offset of less than 12 hours was detected.
  bool is_likely() const { return offset().value_or(kNoon) < kNoon; }

 private:
  static constexpr int kNoon = 12 * 60;

  // `dates_` counts all dates. `late_` counts the timestamps that are late enough in the day to be a shifted midnight.
  uint64_t dates_ = 0, late_ = 0;
  // The range of the late timestamps, in minutes since midnight.
  int earliest_ = 2 * kNoon, latest_ = 0;
  bool is_utc_ = true;
};

}  // namespace symbolon::office
