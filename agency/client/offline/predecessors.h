#pragma once
// The networks that a post's own network has succeeded (docs/operating/lost-majority.md). Their last trust bundles and status snapshots
// lie in a folder beside the post's bundle.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/list_cache.h"
#include "client/offline/known_statuses.h"
#include "client/offline/sync.h"

namespace symbolon::offline {

// `from`: an export, or a folder that `sync` has written. A state that is older than the one kept is refused, and so is one before
// the end in the file `agreement` (CheckAgreedEnd). Only a folder of `sync` can do without that: it is what a post has known so far.
absl::StatusOr<Synced> AddPredecessor(const std::string& from, const std::string& agreement, const Post& post,
                                      const Observer& observer);

// Takes over those of the post with this bundle, unless newer states are kept. `note` hears of one that is refused.
std::vector<Synced> CarryPredecessors(const std::string& bundle, const Post& post, const Note& note);

// Not thread-safe.
class Predecessors {
 public:
  // Those of the post with this bundle. `note` hears of one that cannot be read.
  Predecessors(const std::string& bundle, const Note& note);

  // The verdict on a paper that a predecessor proves, which is never kAccepted. Nothing if none does, and it cannot be theirs.
  // `presentation`: null for a document. `founded_ms`: when the post's own network was.
  absl::StatusOr<std::optional<identity::PresentationResult>> Judge(
      std::string_view text, const identity::Presentation* presentation,
      const identity::VerifyOptions& limits, uint64_t founded_ms);

 private:
  struct Former {
    ledger::Trust trust;
    KnownStatuses statuses;
    documents::ListCache lists;
  };
  std::vector<Former> all_;
};

}  // namespace symbolon::offline
