#pragma once
// Tells clang's lock analysis what libstdc++ does not: that std::mutex is a lock, and that std::lock_guard holds it.
// Only a build with SYMBOLON_WERROR includes this header, ahead of all others. The guard does what the standard one does.

// The linter reads this header after <mutex>, when it is too late for annotations.
#ifndef __clang_analyzer__
#pragma clang diagnostic error "-Wthread-safety"

namespace std {
class __attribute__((capability("mutex"))) mutex;
}

#include <mutex>

template <>
class __attribute__((scoped_lockable)) std::lock_guard<std::mutex> {
 public:
  explicit lock_guard(std::mutex& mutex) __attribute__((acquire_capability(mutex))) : mutex_(mutex) {
    mutex_.lock();
  }
  lock_guard(const lock_guard&) = delete;
  ~lock_guard() __attribute__((release_capability)) { mutex_.unlock(); }

 private:
  std::mutex& mutex_;
};
#endif
