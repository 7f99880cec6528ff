#pragma once
// Runs a function repeatedly on a background thread.

#include <absl/status/status.h>
#include <absl/synchronization/notification.h>
#include <absl/time/time.h>

#include <functional>
#include <string>
#include <thread>

#include "client/observer.h"

namespace symbolon {

class PeriodicTask {
 public:
  // Long work should return soon after `ends` was notified.
  using Work = std::function<absl::Status(const absl::Notification& ends)>;

  // The task starts at once. `note` gets each new error, as "warning: WHAT has failed: ...".
  PeriodicTask(std::string what, absl::Duration pause, absl::Duration pause_after_error, Work work,
               Note note);
  ~PeriodicTask() { ends_.Notify(); }  // waits for the work under way
  PeriodicTask(const PeriodicTask&) = delete;
  PeriodicTask& operator=(const PeriodicTask&) = delete;

 private:
  absl::Notification ends_;
  std::jthread thread_;
};

}  // namespace symbolon
