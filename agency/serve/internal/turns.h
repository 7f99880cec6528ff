#pragma once
// A semaphore with a bounded queue: it lets a few calls run, a few more wait, and refuses the rest.

#include <absl/base/thread_annotations.h>
#include <absl/functional/function_ref.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>
#include <absl/synchronization/notification.h>

#include <cstddef>
#include <list>
#include <memory>
#include <string>
#include <utility>

namespace symbolon::serve::internal {

inline absl::Status CallerHasGoneError() {
  return absl::CancelledError("the caller has gone");
}

// Thread-safe.
class Turns {
 public:
  struct GiveBack {
    void operator()(Turns* turns) const;
  };
  // Holds one slot of the semaphore, and releases the slot when destroyed.
  using Turn = std::unique_ptr<Turns, GiveBack>;

  // `work` describes the calls in error messages. `at_once` calls may run, and `may_wait` more may queue.
  Turns(std::string work, int at_once, size_t may_wait)
      : work_(std::move(work)), may_wait_(may_wait), free_(at_once) {}

  // Waits for a free slot, in the order of arrival. Fails with ResourceExhausted if the queue is full, and with
  // Unavailable on a timeout.
  absl::StatusOr<Turn> Take();
  // Like Take, but leaves the queue and fails with Cancelled once `caller_has_gone` returns true.
  absl::StatusOr<Turn> TakeUnless(absl::FunctionRef<bool()> caller_has_gone);

 private:
  // Returns the slot that was handed to this waiter, or null.
  Turn LeaveQueue(absl::Notification& waiter);

  const std::string work_;
  const size_t may_wait_;
  absl::Mutex mutex_;
  int free_ ABSL_GUARDED_BY(mutex_);
  // A slot that is given back goes to the first waiter, which is notified and removed.
  std::list<absl::Notification*> queue_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::serve::internal
