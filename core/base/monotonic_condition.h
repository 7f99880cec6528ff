#pragma once
// A condition variable whose timeouts do not change when the wall clock is set.
//
// Use it instead of std::condition_variable if a wait has a timeout. Some builds of libstdc++, such as
// conda-forge's, wait by the wall clock. There, putting the clock back by a day makes a wait last a day longer.

#include <pthread.h>

#include <chrono>
#include <mutex>

namespace symbolon {

// Thread-safe. Each wait releases `held`, which the caller must have locked, and locks it again before it returns.
// A wait may end early without a notification, so check the condition in a loop.
class MonotonicCondition {
 public:
  MonotonicCondition() = default;
  ~MonotonicCondition();
  MonotonicCondition(const MonotonicCondition&) = delete;
  MonotonicCondition& operator=(const MonotonicCondition&) = delete;

  void NotifyOne();
  void NotifyAll();

  void Wait(std::mutex& held);
  // These return false if the time has run out.
  bool WaitUntil(std::mutex& held, std::chrono::steady_clock::time_point deadline);
  bool WaitFor(std::mutex& held, std::chrono::steady_clock::duration timeout);

 private:
  pthread_cond_t condition_ = PTHREAD_COND_INITIALIZER;
};

}  // namespace symbolon
