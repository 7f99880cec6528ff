#pragma once
// The networks that a post's own network has succeeded (docs/operating/lost-majority.md). Their last trust bundles and
// status snapshots lie in a folder beside the post's bundle.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/list_cache.h"
#include "client/offline/known_statuses.h"
#include "client/offline/sync.h"

namespace symbolon::offline {

// Adds a predecessor from an export, or from a folder that `sync` has written. It refuses a state that is older than the
// kept one, or than the end in the file `agreement` (CheckAgreedEnd). Only a folder from `sync` needs no agreement, because
// it holds what a post has known so far.
absl::StatusOr<Synced> AddPredecessor(const std::string& from, const std::string& agreement, const Post& post,
                                      const Observer& observer);

// Copies the predecessors of the post with this bundle, unless newer states are kept. `note` is told of refused ones.
std::vector<Synced> CarryPredecessors(const std::string& bundle, const Post& post, const Note& note);

// Not thread-safe.
class Predecessors {
 public:
  // Loads the predecessors of the post with this bundle. `note` is told of any that cannot be read.
  Predecessors(const std::string& bundle, const Note& note);

  // Returns the verdict on a predecessor's paper, which is never kAccepted, or nullopt if no predecessor proves the paper
  // and it cannot be theirs. `presentation` is null for a document. `founded_ms` is when the post's own network was founded.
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
