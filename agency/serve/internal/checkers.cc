#include "serve/internal/checkers.h"

#include <utility>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::serve::internal {

absl::Status NothingToGoBy() {
  return absl::UnavailableError("no node answers, and there is no status snapshot yet");
}

std::unique_ptr<PaperChecker> Checkers::Take() {
  const absl::MutexLock lock(&mutex_);
  if (idle_.empty()) return std::make_unique<PaperChecker>(sources_, note_);
  std::unique_ptr<PaperChecker> kept = std::move(idle_.back());
  idle_.pop_back();
  return kept;
}

absl::Status Checkers::With(const std::function<absl::Status(PaperChecker&)>& work) {
  ASSIGN_OR_RETURN(const Turns::Turn turn, turns_.Take());
  std::unique_ptr<PaperChecker> kept = Take();
  absl::Status done;
  if (kept->trust() == nullptr && !files::FileExists(sources_.bundle)) {
    done = sources_.link->state().offline ? absl::NotFoundError("") : kept->Refresh();
    if (absl::IsNotFound(done)) done = NothingToGoBy();
  }
  if (done.ok()) done = work(*kept);
  const absl::MutexLock lock(&mutex_);
  idle_.push_back(std::move(kept));
  return done;
}

}  // namespace symbolon::serve::internal
