#include "serve/internal/turns.h"

#include <absl/status/status.h>
#include <absl/time/time.h>

#include <chrono>

#include "serve/internal/limits.h"

namespace symbolon::serve::internal {

void Turns::GiveBack::operator()(Turns* turns) const {
  const absl::MutexLock lock(&turns->mutex_);
  if (turns->queue_.empty()) {
    ++turns->free_;
    return;
  }
  turns->queue_.front()->Notify();
  turns->queue_.pop_front();
}

absl::StatusOr<Turns::Turn> Turns::Take() {
  return TakeUnless([] { return false; });
}

absl::StatusOr<Turns::Turn> Turns::TakeUnless(absl::FunctionRef<bool()> caller_has_gone) {
  constexpr absl::Duration kLookEvery = absl::Milliseconds(100);
  absl::Notification waiter;
  {
    const absl::MutexLock lock(&mutex_);
    if (free_ > 0) {
      --free_;
      waiter.Notify();
    } else if (queue_.size() < may_wait_) {
      queue_.push_back(&waiter);
    } else {
      return absl::ResourceExhaustedError("too many " + work_ + " wait: try again");
    }
  }
  const auto deadline = std::chrono::steady_clock::now() + kQueueTimeout;
  while (!waiter.WaitForNotificationWithTimeout(kLookEvery)) {
    if (caller_has_gone() || std::chrono::steady_clock::now() >= deadline) break;
  }
  Turn turn = LeaveQueue(waiter);
  if (caller_has_gone()) return CallerHasGoneError();
  if (!turn) return absl::UnavailableError("earlier " + work_ + " are still at work: try again");
  return turn;
}

Turns::Turn Turns::LeaveQueue(absl::Notification& waiter) {
  const absl::MutexLock lock(&mutex_);
  if (waiter.HasBeenNotified()) return Turn(this);
  queue_.remove(&waiter);
  return nullptr;
}

}  // namespace symbolon::serve::internal
