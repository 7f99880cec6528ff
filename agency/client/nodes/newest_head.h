#pragma once
// What a post knows about the ledger's newest head, which is its size and root hash, signed by the voting nodes.

#include <cstdint>

namespace symbolon {

// The greatest age of a green status, and the longest time by which a node may lag the newest head.
inline constexpr uint64_t kMaxLagMs = 60'000;
// This allows for two missed heads. It is half of kMaxLagMs, so that a clock that is a little slow hides no stall.
inline constexpr int64_t kRecentHeadMs = 30'000;

struct NewestKnownHead {
  uint64_t size = 0, time_ms = 0;  // Both are 0 if no node has shown a head.
  bool is_cut_off = false;         // The head is old, and no majority of the voters answers.
  // So long ago, this head was still the newest. If the clock disagrees with the head, a majority of the voters decides.
  uint64_t age_ms = 0;
};

// Whether a head that was signed at `time_ms` is recent enough for a healthy node.
inline bool IsRecentHead(uint64_t time_ms, uint64_t now_ms) {
  const auto age_ms = static_cast<int64_t>(now_ms - time_ms);
  return -kRecentHeadMs / 2 < age_ms && age_ms < kRecentHeadMs;
}

}  // namespace symbolon
