#pragma once
// Keeps the stewards from deciding a node's new address when that could stop the network.

#include <absl/status/status.h>

#include "client/governance/propose.h"
#include "ledger/entries/governance.h"

namespace symbolon {

// Fails with FailedPrecondition if the action gives a node the address of another one, or if the other voters that
// answer now are no quorum. Any other action passes. The ledger accepts both, so call it before proposing and submitting.
absl::Status CheckNewAddress(const MembersNow& now, const ledger::Action& action);

}  // namespace symbolon
