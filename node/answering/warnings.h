#pragma once
// Finds out what the people who run a node should know, and says what they can do about it.

#include <set>
#include <vector>

#include "api/backend.h"
#include "node/context.h"

namespace symbolon::node {

// What the state does not say.
struct Circumstances {
  size_t quorum = 0;     // the voters that consensus needs now, also while a change of f is not in force yet
  uint64_t applied = 0;  // entries, shown or not. A node that catches up shows an older state
  const ledger::Registry* registry = nullptr;
  bool has_all_seeds = false;
  absl::Status journal_failure = {};
};

// `state` is complete but for its warnings. The urgent ones come first.
std::vector<api::Warning> FindWarnings(const Context& context, const api::NodeState& state,
                                       const Circumstances& now);

// Returns the nodes that run on an old copy of their data, by this node's findings and the reports of the peers in `state`.
std::set<uint64_t> FindOldCopies(const Context& context, const api::NodeState& state);

// Names the other voters whose clocks differ from the network's time. That is advice, because it is no fault of this node.
std::vector<api::Warning> FindWrongPeerClocks(const Context& context, const api::NodeState& state);

}  // namespace symbolon::node
