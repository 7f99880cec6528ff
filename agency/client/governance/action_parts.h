#pragma once
// The parts of a stewards' action, for whoever has words of their own for it.

#include "client/json.h"
#include "ledger/entries/governance.h"

namespace symbolon {

// {"kind", and as far as it has them "agency", "name", "node", "address", "details"}. `before`: the registry that it changes.
Json PartsOfAction(const ledger::Action& action, const ledger::Registry& before);

}  // namespace symbolon
