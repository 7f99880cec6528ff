#include "api/internal/slow_clients.h"

#include <utility>

namespace symbolon::api::internal {

SlowClients::SlowClients(std::chrono::milliseconds patience)
    : patience_(patience), thread_([this] { Watch(); }) {}

SlowClients::~SlowClients() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.NotifyAll();
  thread_.join();
}

void SlowClients::SetEnd(std::function<void(const std::string&)> end) {
  const std::lock_guard lock(mutex_);
  end_ = std::move(end);
}

void SlowClients::Writing(grpc::ServerContextBase* call) {
  const std::lock_guard lock(mutex_);
  since_[call] = std::chrono::steady_clock::now();
}

void SlowClients::Written(grpc::ServerContextBase* call) {
  const std::lock_guard lock(mutex_);
  since_.erase(call);
}

void SlowClients::Ended(grpc::ServerContextBase* call) {
  const std::lock_guard lock(mutex_);
  cancelled_.erase(call);
}

void SlowClients::Watch() {
  const std::lock_guard lock(mutex_);
  while (!stopping_) {
    wake_.WaitFor(mutex_, patience_ / 4);
    const auto now = std::chrono::steady_clock::now();
    for (const auto& [call, since] : since_) {
      // With the lock held: the call is not done before Written.
      if (now - since < patience_ || !cancelled_.try_emplace(call, Cancelled{call->peer(), now}).second)
        continue;
      call->TryCancel();
    }
    // gRPC forgets a cancelled call only when it has written to the connection, which the client may not read.
    for (const auto& [call, cancelled] : cancelled_) {
      if (now - cancelled.since >= patience_) end_(cancelled.connection);
    }
  }
}

}  // namespace symbolon::api::internal
