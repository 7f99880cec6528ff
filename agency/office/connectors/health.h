#pragma once
// Whether the parts of `symbolon office` do their work, for the person who looks after it.

#include <absl/base/thread_annotations.h>
#include <absl/status/status.h>

#include <map>
#include <mutex>
#include <string>

namespace symbolon::office {

// Thread-safe.
class Health {
 public:
  // What became of the last work of a part.
  void Set(const std::string& part, const absl::Status& status) {
    const std::lock_guard lock(mutex_);
    parts_[part] = status;
  }
  std::map<std::string, absl::Status> Get() const {
    const std::lock_guard lock(mutex_);
    return parts_;
  }

 private:
  mutable std::mutex mutex_;
  std::map<std::string, absl::Status> parts_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::office
