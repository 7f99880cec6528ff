#pragma once
// Schedules "comparisons", in which the connector polls the OpenCRVS civil registry for changes, because its triggers
// (webhooks) can get lost. A comparison runs at start-up, every day, and sooner after the connector has refused a
// trigger.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>

#include "office/vault/sources/event_queue.h"

namespace symbolon::office {

// Counts refused triggers, and tracks whether a later comparison has covered them. Thread-safe.
class RefusedTriggers {
 public:
  void Add(const absl::Status& why);
  uint64_t count() const;
  // Records that a comparison has finished. `count` is the value that count() had when the comparison began.
  void MarkCovered(uint64_t count);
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

  // Runs `compare` if it is time to, and returns the status of the latest comparison. The first comparison covers the
  // changes since Work was first called for this vault. A failed comparison is retried after an hour.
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
