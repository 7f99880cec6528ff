#pragma once
// Types for the offices that share a vault, and limits on offices, clerks and log-in attempts.

#include <cstdint>
#include <optional>
#include <string>

#include "office/model/ids.h"

namespace symbolon::office {

inline constexpr size_t kMostOffices = 100'000;
inline constexpr size_t kMostOfficeLevels = 16;
inline constexpr size_t kMaxOfficeCodeBytes = 64, kMaxOfficeNameBytes = 256;

struct OfficeEntry {
  OfficeId id{};
  OfficeId parent{};
  std::string code{};
  std::string name{};
};

// One row of an imported table of offices.
struct OfficeRow {
  uint64_t line = 0;  // Errors name this line of the table.
  std::string code{};
  std::string name{};
  // The parent office's code. An empty string means the agency itself, and nullopt leaves the parent unchanged.
  std::optional<std::string> parent{};
};

struct ImportedOffices {
  uint64_t added = 0, changed = 0;
  uint64_t not_listed = 0;  // Offices that the table lacks are kept, because they may own records.
};

inline constexpr size_t kMostClerks = 100'000, kMostTokens = 10'000;
inline constexpr size_t kMaxClerkNameBytes = 100;
// After kMostWrongTries wrong passphrases in a row, a name is locked out for kShutOutMs.
inline constexpr uint32_t kMostWrongTries = 5;
inline constexpr uint64_t kShutOutMs = uint64_t{15} * 60 * 1000;

}  // namespace symbolon::office
