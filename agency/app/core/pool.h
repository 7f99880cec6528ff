#pragma once
// A bounded pool of resources that are costly to open, and that one thread uses at a time.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <chrono>
#include <exception>
#include <memory>
#include <string>
#include <vector>

#include "base/status_macros.h"

namespace symbolon::app {

// Thread-safe. It must outlive its leases.
template <typename T>
class Pool {
 public:
  struct Limits {
    size_t leased = 0;  // the maximum number of concurrent leases
    size_t idle = 0;    // the maximum number of unused resources that stay open
    std::chrono::milliseconds wait = std::chrono::seconds(30);  // how long Lease waits for a free slot
  };

  // `what` names the resources in an error, in the plural.
  Pool(std::string what, Limits limits) : what_(std::move(what)), limits_(limits), free_(limits.leased) {}

  // Leases an idle resource that passes `is_usable`, or else calls `open`. The resource returns to the pool when the
  // last copy of the pointer is destroyed, except during stack unwinding. Fails with ResourceExhausted if no slot
  // becomes free in time.
  absl::StatusOr<std::shared_ptr<T>> Lease(absl::FunctionRef<bool(T&)> is_usable,
                                           absl::FunctionRef<absl::StatusOr<std::unique_ptr<T>>()> open) {
    if (!Reserve()) return absl::ResourceExhaustedError("all " + what_ + " are in use: try again");
    const auto slot = std::make_shared<Slot>(*this);
    do {
      slot->thing = TakeIdle();
    } while (slot->thing != nullptr && !is_usable(*slot->thing));
    if (slot->thing == nullptr) {
      ASSIGN_OR_RETURN(slot->thing, open());
    }
    return std::shared_ptr<T>(slot, slot->thing.get());
  }

  // Closes the idle resources.
  void Clear() {
    while (TakeIdle() != nullptr) continue;
  }

 private:
  struct Slot {
    explicit Slot(Pool& owner) : pool(owner) {}
    ~Slot() { pool.Return(thing); }
    Pool& pool;
    // If the pool does not take the resource back, it is destroyed with the slot, outside the mutex.
    std::unique_ptr<T> thing;
  };

  bool HasFree() const ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return free_ > 0; }

  bool Reserve() {
    const absl::MutexLock lock(&mutex_);
    if (!mutex_.AwaitWithTimeout(absl::Condition(this, &Pool::HasFree), absl::FromChrono(limits_.wait)))
      return false;
    --free_;
    return true;
  }

  std::unique_ptr<T> TakeIdle() {
    const absl::MutexLock lock(&mutex_);
    if (idle_.empty()) return nullptr;
    std::unique_ptr<T> thing = std::move(idle_.back());
    idle_.pop_back();
    return thing;
  }

  void Return(std::unique_ptr<T>& thing) {
    const absl::MutexLock lock(&mutex_);
    ++free_;
    if (thing != nullptr && idle_.size() < limits_.idle && std::uncaught_exceptions() == 0)
      idle_.push_back(std::move(thing));
  }

  const std::string what_;
  const Limits limits_;
  absl::Mutex mutex_;
  size_t free_ ABSL_GUARDED_BY(mutex_);
  std::vector<std::unique_ptr<T>> idle_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::app
