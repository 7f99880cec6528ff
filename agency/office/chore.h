#pragma once
// Work that a desk or a service repeats in a thread of its own.

#include <absl/status/status.h>
#include <absl/synchronization/notification.h>
#include <absl/time/time.h>

#include <functional>
#include <string>
#include <thread>

#include "client/observer.h"

namespace symbolon::office {

class Chore {
 public:
  // Long work should return soon after `ends` was notified.
  using Work = std::function<absl::Status(const absl::Notification& ends)>;

  // It begins at once. `note` gets each new error, as "warning: WHAT has failed: ...".
  Chore(std::string what, absl::Duration pause, absl::Duration pause_after_error, Work work, Note note);
  ~Chore() { ends_.Notify(); }  // waits for the work under way
  Chore(const Chore&) = delete;
  Chore& operator=(const Chore&) = delete;

 private:
  absl::Notification ends_;
  std::jthread thread_;
};

}  // namespace symbolon::office
