#pragma once
// Finds the node that a user has named among the members.

#include <absl/status/statusor.h>

#include <string>

#include "ledger/members/registry.h"

namespace symbolon {

// `which` is the node's number or name. Fails with NotFound, and says how to name a node.
absl::StatusOr<ledger::Registry::NodeRef> FindNode(const ledger::Registry& registry,
                                                   const std::string& which);

}  // namespace symbolon
