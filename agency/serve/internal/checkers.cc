#include "serve/internal/checkers.h"

#include <utility>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::serve::internal {

absl::Status NothingToGoBy() {
  return absl::UnavailableError("no node answers, and there is no status snapshot yet");
}

std::unique_ptr<Checkers::Kept> Checkers::Take() {
  const absl::MutexLock lock(&mutex_);
  if (idle_.empty()) return std::make_unique<Kept>(Kept{{sources_, note_}, sources_.link->state(), {}});
  std::unique_ptr<Kept> kept = std::move(idle_.back());
  idle_.pop_back();
  return kept;
}

// A refresh reads the snapshot, so it is too slow for each paper. In between, a proof's head shows when the members have changed.
absl::Status Checkers::With(const std::function<absl::Status(PaperChecker&)>& work) {
  constexpr std::chrono::seconds kBetweenReconnects{1};
  ASSIGN_OR_RETURN(const Turns::Turn turn, turns_.Take());
  std::unique_ptr<Kept> kept = Take();
  const offline::LinkState link = sources_.link->state();
  const auto now = std::chrono::steady_clock::now();
  const bool has_news = link.offline != kept->link.offline || link.contact_ms != kept->link.contact_ms ||
                        link.snapshot_ms != kept->link.snapshot_ms;
  const bool may_reconnect =
      !link.offline && !kept->checker.is_online() && now > kept->refreshed + kBetweenReconnects;
  if (has_news || may_reconnect) {
    if (kept->checker.trust() != nullptr) kept->checker.Refresh().IgnoreError();  // the check tries again
    kept->link = link;
    kept->refreshed = std::chrono::steady_clock::now();
  }
  absl::Status done;
  if (kept->checker.trust() == nullptr && !files::FileExists(sources_.bundle)) {
    done = link.offline ? absl::NotFoundError("") : kept->checker.Refresh();
    if (absl::IsNotFound(done)) done = NothingToGoBy();
  }
  if (done.ok()) done = work(kept->checker);
  const absl::MutexLock lock(&mutex_);
  idle_.push_back(std::move(kept));
  return done;
}

}  // namespace symbolon::serve::internal
