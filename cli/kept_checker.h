#pragma once
// A PaperChecker that outlives a command, so that the desk keeps its connection between scans.

#include <absl/base/thread_annotations.h>

#include <memory>
#include <mutex>

#include "cli/console.h"
#include "client/verify/paper_checker.h"

namespace symbolon::cli {

// Thread-safe. A scan that comes while a long list is checked gets a checker of its own.
class KeptChecker {
 public:
  std::unique_ptr<PaperChecker> Take(const TrustSources& sources) {
    const std::lock_guard lock(mutex_);
    if (idle_ && idle_->sources() == sources) return std::move(idle_);
    return std::make_unique<PaperChecker>(sources, Remark);
  }
  void Keep(std::unique_ptr<PaperChecker> checker) {
    const std::lock_guard lock(mutex_);
    idle_ = std::move(checker);
  }

 private:
  std::mutex mutex_;
  std::unique_ptr<PaperChecker> idle_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::cli
