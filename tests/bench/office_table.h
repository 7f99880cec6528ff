#pragma once
// A register's export of births. As in a real one, a few names are frequent, most are rare, and some have accents.

#include <absl/status/status.h>

#include <cstdint>
#include <map>
#include <random>
#include <string>

namespace symbolon::bench {

inline constexpr double kFamilyNames = 200'000, kGivenNames = 20'000;
// Draws one of so many names by Zipf's law. One name in four or five has an accent.
std::string DrawName(std::mt19937_64& random, double names);

// The attributes of a single birth. The same number always gives the same person.
std::map<std::string, std::string> DrawBirth(uint64_t number);

extern const char kBirthsMapping[];

// The same numbers always give the same people.
absl::Status WriteBirths(const std::string& file, uint64_t first_number, uint64_t births);

}  // namespace symbolon::bench
