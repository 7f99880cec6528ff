#pragma once
// Ends a streaming call on which nothing has moved for a while. A deadline for the whole stream would cut off
// a long but healthy one.

#include <absl/base/thread_annotations.h>
#include <grpcpp/client_context.h>

#include <chrono>
#include <mutex>
#include <thread>

#include "base/monotonic_condition.h"

namespace symbolon::api::internal {

// `context` must outlive it. Thread-safe.
class StallGuard {
 public:
  StallGuard(grpc::ClientContext* context, int timeout_ms);
  ~StallGuard();
  StallGuard(const StallGuard&) = delete;
  StallGuard& operator=(const StallGuard&) = delete;

  // Something has moved.
  void Touch();
  // Nothing moved for too long, and the call was cancelled.
  bool Stalled() const;

 private:
  void Watch();

  grpc::ClientContext* const context_;
  const std::chrono::milliseconds timeout_;
  mutable std::mutex mutex_;
  MonotonicCondition wake_;
  std::chrono::steady_clock::time_point last_ ABSL_GUARDED_BY(mutex_) = std::chrono::steady_clock::now();
  bool ended_ ABSL_GUARDED_BY(mutex_) = false;
  bool stalled_ ABSL_GUARDED_BY(mutex_) = false;
  std::thread thread_;
};

}  // namespace symbolon::api::internal
