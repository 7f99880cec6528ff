#pragma once
// SQLite's user_version of a vault.

#include <cstdint>

namespace symbolon::office {

inline constexpr uint64_t kVaultFormat = 1;
// From its first clerk or reason on. A release that keeps no log refuses it: that would pass over approvals, and erase records
// without their reasons.
inline constexpr uint64_t kFormatWithClerks = 2;

}  // namespace symbolon::office
