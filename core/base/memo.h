#pragma once
// Remembers the results of a costly pure function, by a digest of its arguments.

#include <absl/base/thread_annotations.h>

#include <map>
#include <mutex>

#include "base/bytes.h"

namespace symbolon {

// Thread-safe. The cache is cleared completely when it would exceed `capacity` results.
template <typename Result>
class Memo {
 public:
  explicit Memo(size_t capacity) : capacity_(capacity) {}

  // Returns the cached result, or else calls `compute`. An error, or a result that converts to false, is not cached.
  template <typename Compute>
  Result Get(const Digest& key, const Compute& compute) {
    {
      const std::lock_guard lock(mutex_);
      if (const auto known = results_.find(key); known != results_.end()) return known->second;
    }
    Result result = compute();
    if (!IsSuccess(result)) return result;
    const std::lock_guard lock(mutex_);
    if (results_.size() >= capacity_) results_.clear();
    results_.emplace(key, result);
    return result;
  }

 private:
  static bool IsSuccess(const Result& result) {
    if constexpr (requires { result.ok(); }) {
      return result.ok();
    } else {
      return static_cast<bool>(result);
    }
  }

  const size_t capacity_;
  std::mutex mutex_;
  std::map<Digest, Result> results_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon
