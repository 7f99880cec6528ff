#pragma once
// Keeps one agency from filling the disks of all.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "node/runtime.h"

namespace symbolon::node {

// Nothing is ever deleted from the ledger. So in a day no agency may take more than an eighth of what was free on the
// leader's disk when the day began. Thread-safe.
class DiskShare {
 public:
  static constexpr uint64_t kShares = 8;

  // RESOURCE_EXHAUSTED: its share of this day is used up.
  absl::Status Check(const std::string& agency, uint64_t free_bytes, MonotonicTime now);
  // The agency has published so much.
  void Add(const std::string& agency, uint64_t bytes);

 private:
  std::mutex mutex_;
  MonotonicTime begin_ ABSL_GUARDED_BY(mutex_) = kAtOnce;  // of the day
  uint64_t share_ ABSL_GUARDED_BY(mutex_) = 0;
  std::map<std::string, uint64_t> taken_ ABSL_GUARDED_BY(mutex_);  // bytes by agency
};

}  // namespace symbolon::node
