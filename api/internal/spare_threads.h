#pragma once
// Threads that do gRPC's work while gRPC's own threads are busy.
//
// gRPC 1.51 keeps reading a connection while data arrives, and on a machine with few processors it has only two threads
// for all connections. Two clients that send continuously could thus starve all others. Extra threads that always
// polled would make each message wake several threads, so threads beyond the processor count run only during a stall.

#include <absl/base/thread_annotations.h>
#include <grpc/grpc.h>
#include <grpcpp/completion_queue.h>

#include <atomic>
#include <chrono>
#include <mutex>
#include <thread>
#include <vector>

#include "base/monotonic_condition.h"

namespace symbolon::api::internal {

// The threads serve all connections and callbacks of the process. Do not destroy this object within a gRPC callback.
class SpareThreads {
 public:
  SpareThreads();
  ~SpareThreads();
  SpareThreads(const SpareThreads&) = delete;
  SpareThreads& operator=(const SpareThreads&) = delete;

 private:
  // A no-op callback that is queued periodically, to detect that no thread is running callbacks.
  struct Probe : grpc_completion_queue_functor {
    std::atomic<bool> under_way = false;
  };

  // Queues probes, and wakes the spare threads when a probe has not run in time.
  void Watch();
  // Runs callbacks until destruction. If `always` is false, it runs them only after Watch has detected a stall.
  void Serve(bool always);
  void RunOneCallback();

  const grpc::CompletionQueue keeps_grpc_initialised_;
  grpc::CompletionQueue* const callbacks_;
  std::mutex mutex_;
  MonotonicCondition stop_, needed_;
  bool stopping_ ABSL_GUARDED_BY(mutex_) = false;
  std::chrono::steady_clock::time_point needed_until_ ABSL_GUARDED_BY(mutex_);
  std::vector<std::thread> threads_;
};

}  // namespace symbolon::api::internal
