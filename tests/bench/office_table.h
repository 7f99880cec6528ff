#pragma once
// A register's export of births. As in a real one, a few names are frequent, most are rare, and some have accents.

#include <absl/status/status.h>

#include <cstdint>
#include <string>

namespace symbolon::bench {

extern const char kBirthsMapping[];

// The same numbers always give the same people.
absl::Status WriteBirths(const std::string& file, uint64_t first_number, uint64_t births);

}  // namespace symbolon::bench
