#pragma once
// Checks documents from predecessors: networks that lost their majority and were replaced by the current network
// (docs/operating/lost-majority.md). A post (a place that checks documents) stores their last trust bundles and status
// snapshots in a folder next to its current bundle.

#include <absl/status/statusor.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/documents/list_cache.h"
#include "client/offline/known_statuses.h"
#include "client/offline/sync.h"

namespace symbolon::offline {

// Adds a predecessor from a ledger export, or from a folder that `sync` has written. It rejects data that is older than
// the stored data, or than the final checkpoint in the members' `agreement` file. `agreement` may be empty only for a
// folder from `sync`, because a post was already relying on that data.
absl::StatusOr<Synced> AddPredecessor(const std::string& from, const std::string& agreement, const Post& post,
                                      const Observer& observer);

// Copies to `post` the predecessors stored next to `bundle`, unless `post` has newer data. Reports each rejected
// predecessor to `note`.
std::vector<Synced> CopyPredecessors(const std::string& bundle, const Post& post, const Note& note);

// Not thread-safe.
class Predecessors {
 public:
  // Loads the predecessors stored next to `bundle`. Reports each unreadable predecessor to `note`.
  Predecessors(const std::string& bundle, const Note& note);

  // Returns the verdict on a predecessor's document, which is never kAccepted. Returns nullopt if the document cannot
  // be from any predecessor. `presentation` is null for an SD-JWT credential or a seal. `founded_ms` is when the
  // current network was founded.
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
