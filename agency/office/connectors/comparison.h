#pragma once
// OpenCRVS's triggers (webhooks) can get lost. So the service also polls OpenCRVS for changes: at its start, every day, and
// sooner after it has refused a trigger.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>

#include "office/connectors/event_queue.h"

namespace symbolon::office {

// Counts the triggers that were refused, until a comparison has made up for them. Thread-safe.
class RefusedTriggers {
 public:
  void Add(const absl::Status& why);
  uint64_t count() const;
  // Notes the end of a comparison that began when count() had this value.
  void MadeUpFor(uint64_t count);
  // Returns OK unless a refused trigger still waits for a comparison.
  absl::Status status() const;

 private:
  mutable std::mutex mutex_;
  uint64_t count_ ABSL_GUARDED_BY(mutex_) = 0, made_up_ ABSL_GUARDED_BY(mutex_) = 0;
  absl::Status last_ ABSL_GUARDED_BY(mutex_);
};

class DailyComparison {
 public:
  // Processes the events that have changed since `since_ms`.
  using Compare = std::function<absl::Status(uint64_t since_ms)>;

  // If `every_hours` is 0, it never compares. `queue` and `refused` must outlive this object.
  DailyComparison(EventQueue& queue, RefusedTriggers& refused, uint64_t every_hours)
      : queue_(queue), refused_(refused), every_hours_(every_hours) {}

  // Runs `compare` if it is due, and returns the status of the latest comparison. The first one covers the changes since the
  // first call for this vault. A failed comparison is retried after an hour.
  absl::Status Work(uint64_t now_ms, const Compare& compare);

 private:
  EventQueue& queue_;
  RefusedTriggers& refused_;
  const uint64_t every_hours_;
  uint64_t tried_ms_ = 0;
  bool has_compared_ = false;
  absl::Status last_;
};

}  // namespace symbolon::office
