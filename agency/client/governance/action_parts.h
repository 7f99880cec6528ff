#pragma once
// Splits a change of the member registry into fields, so that a caller can describe it in its own words.

#include "client/json.h"
#include "ledger/entries/governance.h"

namespace symbolon {

// Returns "kind", and where they apply "agency", "name", "node", "address" and "details". `before` is the registry that
// the action changes.
Json PartsOfAction(const ledger::Action& action, const ledger::Registry& before);

}  // namespace symbolon
