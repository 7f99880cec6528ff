#pragma once
// Finds out what the people who run a node should know, and says what they can do about it.

#include <vector>

#include "api/backend.h"
#include "node/context.h"

namespace symbolon::node {

// `state` is complete but for its warnings. The urgent ones come first.
// `quorum`: the voters that consensus needs now, also while a change of f is not in force yet.
// `applied`: entries, shown or not. A node that catches up shows an older state.
std::vector<api::Warning> FindWarnings(const Context& context, const api::NodeState& state, size_t quorum,
                                       uint64_t applied);

}  // namespace symbolon::node
