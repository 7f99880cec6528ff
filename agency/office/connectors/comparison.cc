#include "office/connectors/comparison.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"

namespace symbolon::office {

void RefusedTriggers::Add(const absl::Status& why) {
  const std::lock_guard lock(mutex_);
  ++count_;
  last_ = why;
}

uint64_t RefusedTriggers::count() const {
  const std::lock_guard lock(mutex_);
  return count_;
}

void RefusedTriggers::MarkCovered(uint64_t count) {
  const std::lock_guard lock(mutex_);
  made_up_ = count;
}

absl::Status RefusedTriggers::status() const {
  const std::lock_guard lock(mutex_);
  if (count_ == made_up_) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("some were refused, so changes are missing until the next comparison. The last one: {}",
                  std::string(last_.message())));
}

absl::Status DailyComparison::Work(uint64_t now_ms, const Compare& compare) {
  constexpr uint64_t kHourMs = 3'600'000;
  if (every_hours_ == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t compared_ms, queue_.ComparedMs());
  if (compared_ms == 0) {
    has_compared_ = true;
    return queue_.SetComparedMs(now_ms);
  }
  // A time that is still to come is of a wrong clock.
  const auto has_passed = [&](uint64_t since_ms, uint64_t hours) {
    return now_ms >= since_ms + hours * kHourMs || since_ms > now_ms + kHourMs;
  };
  const bool is_due = !has_compared_ || has_passed(compared_ms, refused_.status().ok() ? every_hours_ : 1);
  if (!is_due || !has_passed(tried_ms_, 1)) return last_;
  tried_ms_ = now_ms;
  const uint64_t refused = refused_.count();
  // The two clocks may differ, and OpenCRVS needs a while until it finds a change.
  last_ = compare(compared_ms > now_ms ? now_ms - 2 * every_hours_ * kHourMs : compared_ms - kHourMs);
  RETURN_IF_ERROR(last_);
  has_compared_ = true;
  refused_.MarkCovered(refused);
  return queue_.SetComparedMs(now_ms);
}

}  // namespace symbolon::office
