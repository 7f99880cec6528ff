#pragma once
// Detects nodes that seem to run on an old copy of their data, judging by rejected consensus messages. A single
// rejected message may just have been delayed, so a node is suspected only if the rejections persist.

#include <absl/base/thread_annotations.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <vector>

#include "node/runtime.h"

namespace symbolon::node {

// Thread-safe.
class OldCopies {
 public:
  // Records a rejected message that suggests that `node` has old data.
  void OnSign(uint64_t node, MonotonicTime now) {
    const std::lock_guard lock(mutex_);
    Signs& signs = signs_.try_emplace(node, Signs{now, now}).first->second;
    if (now - signs.last > kForgetAfter) signs.first = now;
    signs.last = now;
  }

  // Returns the numbers of the suspected nodes, in ascending order.
  std::vector<uint64_t> At(MonotonicTime now) const {
    const std::lock_guard lock(mutex_);
    std::vector<uint64_t> nodes;
    for (const auto& [node, signs] : signs_) {
      if (signs.last - signs.first >= kSuspectAfter && now - signs.last <= kForgetAfter)
        nodes.push_back(node);
    }
    return nodes;
  }

 private:
  // Rejections must continue for kSuspectAfter. They are forgotten after a pause of kForgetAfter.
  static constexpr std::chrono::seconds kSuspectAfter{3}, kForgetAfter{20};
  struct Signs {
    MonotonicTime first, last;
  };

  mutable std::mutex mutex_;
  std::map<uint64_t, Signs> signs_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::node
