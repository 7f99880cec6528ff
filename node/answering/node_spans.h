#pragma once
// Keeps an in-memory history of each node's condition, such as "leading" or "lagging", for the last 24 hours.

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
  static constexpr size_t kMostOfNode = 200;  // the span limit for each node; the oldest spans are dropped
  // A longer gap between two calls of Note means that this node was not running. No span covers that time.
  static constexpr uint64_t kLongestPauseMs = 5'000;

  // Records the current condition of each node, by its name.
  void Note(const std::map<std::string, std::string>& conditions, uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    for (auto& [name, spans] : by_node_) {
      // A span begins after `now_ms` only if the clock was set back.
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

  // Returns the spans grouped by node, the oldest first.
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
