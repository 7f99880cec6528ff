#pragma once
// Batches the jobs of concurrent callers, and runs each batch on the thread of one of them (as in group commit).

#include <absl/base/thread_annotations.h>
#include <absl/synchronization/mutex.h>
#include <absl/time/time.h>

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace symbolon {

// Thread-safe.
template <typename Job>
class Gatherer {
 public:
  // Removes and returns all waiting jobs. `Work` must call it exactly once, when ready to process them.
  using Take = std::function<std::vector<Job*>()>;
  // Processes one batch. Only one call runs at a time.
  using Work = std::function<void(const Take&)>;

  Gatherer(Work work, absl::Duration patience) : work_(std::move(work)), patience_(patience) {}

  // Returns true when the job is done, or false if it was not started within `patience`.
  bool Run(Job& job) {
    Waiter me{&job};
    const auto may_go_on = [&]() ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return me.is_done || !is_working_; };
    {
      const absl::MutexLock lock(&mutex_);
      waiting_.push_back(&me);
      if (!mutex_.AwaitWithTimeout(absl::Condition(&may_go_on), patience_) && std::erase(waiting_, &me) > 0)
        return false;
      mutex_.Await(absl::Condition(&may_go_on));
      if (me.is_done) return true;
      is_working_ = true;
    }
    std::vector<Waiter*> taken;
    work_([&] {
      const absl::MutexLock lock(&mutex_);
      taken.swap(waiting_);
      std::vector<Job*> jobs(taken.size());
      std::ranges::transform(taken, jobs.begin(), &Waiter::job);
      return jobs;
    });
    const absl::MutexLock lock(&mutex_);
    for (Waiter* const waiter : taken) waiter->is_done = true;
    is_working_ = false;
    return true;
  }

 private:
  struct Waiter {
    Job* job;
    bool is_done = false;
  };

  const Work work_;
  const absl::Duration patience_;
  absl::Mutex mutex_;
  std::vector<Waiter*> waiting_ ABSL_GUARDED_BY(mutex_);
  bool is_working_ ABSL_GUARDED_BY(mutex_) = false;
};

}  // namespace symbolon
