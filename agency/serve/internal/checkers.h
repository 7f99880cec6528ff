#pragma once
// PaperCheckers for calls that come at the same time. Each keeps its connection, and follows the post's syncs.

#include <absl/base/thread_annotations.h>
#include <absl/synchronization/mutex.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "client/offline/post_link.h"
#include "client/verify/paper_checker.h"
#include "serve/internal/turns.h"

namespace symbolon::serve::internal {

// The error of a service that has never reached a node.
absl::Status NothingToGoBy();

// Thread-safe.
class Checkers {
 public:
  // `sources` has a link. The other arguments are those of Turns.
  Checkers(TrustSources sources, Note note, std::string work, int at_once, int may_wait)
      : sources_(std::move(sources)), note_(std::move(note)), turns_(std::move(work), at_once, may_wait) {}

  absl::Status With(const std::function<absl::Status(PaperChecker&)>& work);

 private:
  std::unique_ptr<PaperChecker> Take();

  const TrustSources sources_;
  const Note note_;
  Turns turns_;
  absl::Mutex mutex_;
  std::vector<std::unique_ptr<PaperChecker>> idle_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::serve::internal
