#pragma once

#include <cstddef>
#include <deque>
#include <utility>

#include "consensus/entry.h"

namespace symbolon::consensus {

// Tracks the sizes of the log entries that are not yet proved to be committed, so that a node can limit their total.
class Window {
 public:
  // Adds an entry, which replaces any entries at its index and after.
  void Append(const Entry& entry) {
    for (; !sizes_.empty() && sizes_.back().first >= entry.index; sizes_.pop_back())
      bytes_ -= sizes_.back().second;
    sizes_.emplace_back(entry.index, entry.bytes());
    bytes_ += entry.bytes();
  }

  // Returns the total size of the entries after `proved` and before `end`. `proved` must never decrease.
  size_t BytesBetween(Index proved, Index end) {
    for (; !sizes_.empty() && sizes_.front().first <= proved; sizes_.pop_front())
      bytes_ -= sizes_.front().second;
    size_t bytes = bytes_;
    for (auto at = sizes_.rbegin(); at != sizes_.rend() && at->first >= end; ++at) bytes -= at->second;
    return bytes;
  }

 private:
  std::deque<std::pair<Index, size_t>> sizes_;
  size_t bytes_ = 0;
};

}  // namespace symbolon::consensus
