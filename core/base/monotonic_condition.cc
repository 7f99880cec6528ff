#include "base/monotonic_condition.h"

#include <absl/time/time.h>

#include <ctime>

namespace symbolon {

MonotonicCondition::~MonotonicCondition() {
  pthread_cond_destroy(&condition_);
}

void MonotonicCondition::NotifyOne() {
  pthread_cond_signal(&condition_);
}

void MonotonicCondition::NotifyAll() {
  pthread_cond_broadcast(&condition_);
}

void MonotonicCondition::Wait(std::mutex& held) {
  pthread_cond_wait(&condition_, held.native_handle());
}

bool MonotonicCondition::WaitUntil(std::mutex& held, std::chrono::steady_clock::time_point deadline) {
  // On Linux, steady_clock is CLOCK_MONOTONIC.
  const timespec until = absl::ToTimespec(absl::FromChrono(deadline.time_since_epoch()));
  return pthread_cond_clockwait(&condition_, held.native_handle(), CLOCK_MONOTONIC, &until) == 0;
}

bool MonotonicCondition::WaitFor(std::mutex& held, std::chrono::steady_clock::duration timeout) {
  return WaitUntil(held, std::chrono::steady_clock::now() + timeout);
}

}  // namespace symbolon
