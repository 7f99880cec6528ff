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
  // `link` must outlive it. It serves the checkers that have both a profile and a bundle.
  explicit KeptChecker(offline::PostLink* link = nullptr) : link_(link) {}

  std::unique_ptr<PaperChecker> Take(TrustSources sources) {
    if (!sources.profile.empty() && !sources.bundle.empty()) sources.link = link_;
    const std::lock_guard lock(mutex_);
    if (idle_ && idle_->sources() == sources) return std::move(idle_);
    return std::make_unique<PaperChecker>(sources, Remark);
  }
  void Keep(std::unique_ptr<PaperChecker> checker) {
    const std::lock_guard lock(mutex_);
    std::swap(idle_, checker);  // the other one may take seconds to end, and does so without the lock
  }

 private:
  offline::PostLink* const link_;
  std::mutex mutex_;
  std::unique_ptr<PaperChecker> idle_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::cli
