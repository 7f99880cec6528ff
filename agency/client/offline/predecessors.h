#pragma once
// Keeps what is needed to check papers of predecessors: networks that lost their majority and were replaced by the current network
// (docs/operating/lost-majority.md). A post (a place that checks documents) stores their last trust bundles and status
// snapshots in a folder next to its current bundle.

#include <absl/status/statusor.h>

#include <string>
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

struct Predecessor {
  ledger::Trust trust;
  KnownStatuses statuses;
  documents::ListCache lists;
};
// Loads the predecessors stored next to `bundle`. Reports each unreadable predecessor to `note`.
std::vector<Predecessor> LoadPredecessors(const std::string& bundle, const Note& note);

}  // namespace symbolon::offline
