#pragma once
// The file in which the preloaded library counts the costly calls of all nodes of a network.

#include <cstdint>

namespace symbolon::bench {

// This environment variable names the file, which must have the size of CallCounts.
inline constexpr const char* kCallCountsVariable = "SYMBOLON_CALL_COUNTS";

struct CallCounts {
  uint64_t syncs;
  uint64_t signature_checks;
};

}  // namespace symbolon::bench
