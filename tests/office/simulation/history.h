#pragma once
// One seeded history of an office, run against the real office code and a real vault (README.md).

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace symbolon::office::simulation {

// How often each kind of step had each outcome.
using Seen = std::map<std::string, uint64_t>;

// Empty, or the steps and the rule that the last one has broken. `folder` must be empty.
std::string RunHistory(uint64_t seed, const std::filesystem::path& folder, const std::string& database,
                       Seen& seen);

// The same of two offices that exchange notices of deaths.
std::string RunNoticeHistory(uint64_t seed, const std::filesystem::path& folder, Seen& seen);

}  // namespace symbolon::office::simulation
