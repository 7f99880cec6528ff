// Constants and types for retention periods. A period starts when a record is first published, and the record is
// destroyed when the period ends.
#pragma once

#include <cstdint>

#include "office/model/ids.h"

namespace symbolon::office {

inline constexpr uint64_t kMsPerYear = uint64_t{31'556'952} * 1000;
inline constexpr uint64_t kMostKeepYears = 200;
// With this date, a record stays until somebody erases it. It is INT64_MAX because SQLite's integers are signed.
inline constexpr uint64_t kKeptForEver = INT64_MAX;
inline constexpr uint64_t kRetentionWarningDays = 90;

// A record and the end of its retention period.
struct KeptRecord {
  RecordId id{};  // This is the newest version.
  uint64_t until_ms = 0;
};

}  // namespace symbolon::office
