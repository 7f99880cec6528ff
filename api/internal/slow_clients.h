#pragma once
// Ends calls whose clients do not take the answers: each holds a slot, and perhaps a part of the ledger in memory.

#include <absl/base/thread_annotations.h>
#include <grpcpp/server_context.h>

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <thread>

#include "base/monotonic_condition.h"

namespace symbolon::api::internal {

// Thread-safe.
class SlowClients {
 public:
  explicit SlowClients(std::chrono::milliseconds patience);
  ~SlowClients();
  // How to end a connection, by gRPC's name for its other end.
  void SetEnd(std::function<void(const std::string& connection)> end);
  SlowClients(const SlowClients&) = delete;
  SlowClients& operator=(const SlowClients&) = delete;

  // To be called before a message is written, and when gRPC has written it. In between the call may be cancelled.
  void Writing(grpc::ServerContextBase* call);
  void Written(grpc::ServerContextBase* call);
  // gRPC has forgotten the call.
  void Ended(grpc::ServerContextBase* call);

 private:
  void Watch();

  const std::chrono::milliseconds patience_;
  std::mutex mutex_;
  std::function<void(const std::string&)> end_ ABSL_GUARDED_BY(mutex_) = [](const std::string&) {};
  MonotonicCondition wake_;
  std::map<grpc::ServerContextBase*, std::chrono::steady_clock::time_point> since_ ABSL_GUARDED_BY(mutex_);
  struct Cancelled {
    std::string connection;
    std::chrono::steady_clock::time_point since;
  };
  std::map<grpc::ServerContextBase*, Cancelled> cancelled_ ABSL_GUARDED_BY(mutex_);  // and not ended yet
  bool stopping_ ABSL_GUARDED_BY(mutex_) = false;
  std::thread thread_;
};

}  // namespace symbolon::api::internal
