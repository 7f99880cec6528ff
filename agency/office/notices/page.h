#pragma once
// One page of a list of notices, which report deaths, births and marriages between partner agencies.

#include <cstddef>
#include <cstdint>
#include <vector>

namespace symbolon::office {

// A page ends after skipping this many items that the current user may not see, even if it is not full.
inline constexpr size_t kMostPassedOver = 1000;

template <typename Item>
struct NoticePage {
  std::vector<Item> items;
  uint64_t next = 0;  // Pass this as `after` to get the next page. It is 0 at the end of the list.
};

}  // namespace symbolon::office
