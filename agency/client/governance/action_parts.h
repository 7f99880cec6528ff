#pragma once
// Splits a stewards' action into fields, for callers that word their own description.

#include "client/json.h"
#include "ledger/entries/governance.h"

namespace symbolon {

// Returns "kind", and where they apply "agency", "name", "node", "address" and "details". `before` is the registry that the
// action changes.
Json PartsOfAction(const ledger::Action& action, const ledger::Registry& before);

}  // namespace symbolon
