#pragma once
// The conditions of all nodes in the last day, in memory.

#include <absl/base/thread_annotations.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "api/node_history.h"

namespace symbolon::node {

// Thread-safe.
class SpanKeeper {
 public:
  static constexpr uint64_t kKeptMs = 86'400'000;
  static constexpr size_t kMostOfNode = 200;  // beyond that, a node's oldest spans are forgotten
  // After a longer pause between two looks, this node did not run. It knows nothing of that time.
  static constexpr uint64_t kLongestPauseMs = 5'000;

  // What one look has shown: the condition of each node, by its name.
  void Note(const std::map<std::string, std::string>& conditions, uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    for (auto& [name, spans] : by_node_) {
      // The second: the clock was set back.
      std::erase_if(
          spans, [&](const api::NodeSpan& s) { return s.until_ms + kKeptMs < now_ms || s.from_ms > now_ms; });
      if (!spans.empty()) spans.back().until_ms = std::min(spans.back().until_ms, now_ms);
    }
    for (const auto& [name, condition] : conditions) {
      std::vector<api::NodeSpan>& spans = by_node_[name];
      const bool goes_on = !spans.empty() && now_ms - spans.back().until_ms <= kLongestPauseMs;
      if (goes_on) spans.back().until_ms = now_ms;
      if (!goes_on || spans.back().condition != condition) spans.push_back({name, condition, now_ms, now_ms});
      if (spans.size() > kMostOfNode) spans.erase(spans.begin());
    }
  }

  // Node by node, the oldest first.
  std::vector<api::NodeSpan> All() const {
    const std::lock_guard lock(mutex_);
    std::vector<api::NodeSpan> all;
    for (const auto& [name, spans] : by_node_) all.insert(all.end(), spans.begin(), spans.end());
    return all;
  }

 private:
  mutable std::mutex mutex_;
  std::map<std::string, std::vector<api::NodeSpan>> by_node_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
