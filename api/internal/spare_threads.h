#pragma once
// Threads that do gRPC's work while its own threads are busy.
//
// gRPC 1.51 reads a connection for as long as it finds more there, and has two threads for all of them on a machine with few
// processors. So two clients that send without a pause would keep it from everybody else. But threads that always wait
// beside these two take turns with them, and each message then wakes several.

#include <absl/base/thread_annotations.h>
#include <grpc/grpc.h>
#include <grpcpp/completion_queue.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <vector>

namespace symbolon::api::internal {

// They serve all connections and callbacks of the process. Must not be destroyed from within a callback of gRPC.
class SpareThreads {
 public:
  SpareThreads();
  ~SpareThreads();
  SpareThreads(const SpareThreads&) = delete;
  SpareThreads& operator=(const SpareThreads&) = delete;

 private:
  // An empty operation, which shows whether anybody runs callbacks.
  struct Probe : grpc_completion_queue_functor {
    std::atomic<bool> under_way = false;
  };

  void Watch();
  void Serve(bool always);
  void RunOneCallback();

  const grpc::CompletionQueue keeps_grpc_initialised_;
  grpc::CompletionQueue* const callbacks_;
  std::mutex mutex_;
  std::condition_variable_any stop_, needed_;
  bool stopping_ ABSL_GUARDED_BY(mutex_) = false;
  std::chrono::steady_clock::time_point needed_until_ ABSL_GUARDED_BY(mutex_);
  std::vector<std::thread> threads_;
};

}  // namespace symbolon::api::internal
