#pragma once
// The ledger's state as readers see it, and the view that is published of it, under one lock.
//
// State and view are of one size, and everything up to it is in the store: no answer says more than a restart of the
// process finds again. The store may be a little ahead of both.
//
// Apply judges and stores entries in a state of its own, and changes this one afterwards. So the lock is held only for as
// long as memory takes. gRPC's threads and consensus may wait for it. Nobody may read or write the disk under it.

#include <absl/base/thread_annotations.h>
#include <absl/synchronization/mutex.h>

#include <memory>
#include <mutex>
#include <shared_mutex>
#include <utility>

#include "ledger/state/state.h"
#include "node/applying/read_view.h"

namespace symbolon::node {

// Thread-safe. A writer that waits keeps new readers out, so that apply is not starved by
// queries.
class SharedState {
 public:
  SharedState(ledger::State state, ReadView view)
      : state_(std::move(state)), view_(std::make_shared<const ReadView>(std::move(view))), shown_(view_) {}

  // f(const ledger::State&, const ReadViewPtr&). Must be short, and stay away from the disk.
  template <typename F>
  auto Read(F&& f) const {
    const absl::ReaderMutexLock lock(&mutex_);
    const std::shared_lock seen(seen_);
    return std::forward<F>(f)(state_, view_);
  }

  // f(ledger::State&, ReadViewPtr&), for the one thread that applies. The same holds.
  template <typename F>
  void Write(F&& f) {
    const absl::MutexLock lock(&mutex_);
    const std::lock_guard seen(seen_);
    std::forward<F>(f)(state_, view_);
    const std::lock_guard shown_lock(shown_mutex_);
    shown_ = view_;
  }

  // Does not wait for the apply thread. Consensus asks at every tick.
  ReadViewPtr view() const {
    const std::lock_guard lock(shown_mutex_);
    return shown_;
  }

 private:
  // The thread sanitizer does not see a mutex of Debian's Abseil. So it is shown a second one, which never has to wait.
#ifdef __SANITIZE_THREAD__
  using Seen = std::shared_mutex;
#else
  struct Seen {
    void lock() {}
    void unlock() {}
    void lock_shared() {}
    void unlock_shared() {}
  };
#endif

  mutable Seen seen_;
  mutable absl::Mutex mutex_;  // std::shared_mutex lets readers in for as long as there are readers
  ledger::State state_ ABSL_GUARDED_BY(mutex_);
  ReadViewPtr view_ ABSL_GUARDED_BY(mutex_);
  mutable std::mutex shown_mutex_;
  ReadViewPtr shown_ ABSL_GUARDED_BY(shown_mutex_);  // view_ as the last Write left it
};

}  // namespace symbolon::node
