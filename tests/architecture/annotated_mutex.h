#pragma once
// Tells clang's lock analysis what libstdc++ does not: that std::mutex is a lock, and who holds it. For locks_test.py alone,
// which includes it before all else and links nothing.

#ifdef SYMBOLON_LOCK_ANALYSIS
namespace std {
class __attribute__((capability("mutex"))) mutex;
}

#include <mutex>

template <>
class __attribute__((scoped_lockable)) std::lock_guard<std::mutex> {
 public:
  explicit lock_guard(std::mutex& mutex) __attribute__((acquire_capability(mutex)));
  ~lock_guard() __attribute__((release_capability));
};
#endif
