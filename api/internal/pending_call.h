#pragma once
// A unary call that is answered later, from any thread, or never because its client has gone.

#include <absl/base/thread_annotations.h>
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "api/backend.h"
#include "api/internal/slots.h"

namespace symbolon::api::internal {

// Keeps itself alive until gRPC is done with it. Thread-safe.
class PendingCall final : public grpc::ServerUnaryReactor {
 public:
  static std::shared_ptr<PendingCall> Start() {
    auto call = std::make_shared<PendingCall>();
    call->self_ = call;
    return call;
  }

  // Ends the call with the status that `fill` returns, unless it has ended. While `fill` runs, the reply and the server are
  // there. It must not wait for anything. It may return nothing: then the call goes on.
  template <typename Fill>
  void End(Fill&& fill) {
    std::optional<grpc::Status> status;
    {
      const std::lock_guard lock(mutex_);
      if (ended_) return;
      status = fill();
      ended_ = status.has_value();
    }
    if (status) Finish(*std::move(status));
  }

  Abandoned abandoned() const { return abandoned_; }

  // Until the client has taken the answer. Before the call can end.
  void Keep(std::shared_ptr<Slot> slot) { slot_ = std::move(slot); }

  // Neither reaction waits for anything. Otherwise gRPC would wake another thread for each call that ends.
  bool InternalInlineable() override { return true; }

  void OnCancel() override {
    abandoned_->store(true);
    End([] {
      return grpc::Status(grpc::StatusCode::CANCELLED, "the client has gone or its deadline has passed");
    });
  }

  void OnDone() override { const std::shared_ptr<PendingCall> last = std::move(self_); }

 private:
  std::mutex mutex_;
  bool ended_ ABSL_GUARDED_BY(mutex_) = false;
  const std::shared_ptr<std::atomic<bool>> abandoned_ = std::make_shared<std::atomic<bool>>(false);
  std::shared_ptr<Slot> slot_;
  std::shared_ptr<PendingCall> self_;
};

// A call that is answered at once.
inline grpc::ServerUnaryReactor* Answer(grpc::CallbackServerContext* context, grpc::Status status) {
  grpc::ServerUnaryReactor* reactor = context->DefaultReactor();
  reactor->Finish(std::move(status));
  return reactor;
}

}  // namespace symbolon::api::internal
