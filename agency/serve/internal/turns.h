#pragma once
// A semaphore with a bounded queue: it lets a few calls run, a few more wait, and refuses the rest.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <memory>
#include <string>
#include <utility>

#include "serve/internal/limits.h"

namespace symbolon::serve::internal {

// Thread-safe.
class Turns {
 public:
  struct GiveBack {
    void operator()(Turns* turns) const {
      const absl::MutexLock lock(&turns->mutex_);
      ++turns->free_;
    }
  };
  // Holds one slot of the semaphore, and releases the slot when destroyed.
  using Turn = std::unique_ptr<Turns, GiveBack>;

  // `work` describes the calls in error messages. `at_once` calls may run, and `may_wait` more may queue.
  Turns(std::string work, int at_once, int may_wait)
      : work_(std::move(work)), free_(at_once), seats_(may_wait) {}

  // Waits for a free slot. Fails with ResourceExhausted if the queue is full, and with Unavailable on a timeout.
  absl::StatusOr<Turn> Take() {
    const absl::MutexLock lock(&mutex_);
    if (free_ == 0 && seats_ == 0)
      return absl::ResourceExhaustedError("too many " + work_ + " wait: try again");
    --seats_;
    const bool has_turn =
        mutex_.AwaitWithTimeout(absl::Condition(this, &Turns::IsFree), absl::FromChrono(kQueueTimeout));
    ++seats_;
    if (!has_turn) return absl::UnavailableError("earlier " + work_ + " are still at work: try again");
    --free_;
    return Turn(this);
  }

 private:
  bool IsFree() const ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return free_ > 0; }

  const std::string work_;
  absl::Mutex mutex_;
  int free_ ABSL_GUARDED_BY(mutex_);
  // The number of calls that can still join the queue.
  int seats_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::serve::internal
