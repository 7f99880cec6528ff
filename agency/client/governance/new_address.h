#pragma once
// Keeps the stewards from deciding a node's new address when that could stop the network.

#include <absl/status/status.h>

#include "api/client.h"
#include "ledger/entries/governance.h"
#include "ledger/members/membership.h"

namespace symbolon {

// Fails with FailedPrecondition if the action gives a node the address of another one, or if the other voters that `node`
// reaches are no quorum. Any other action passes. The ledger accepts both, so call it before proposing and submitting.
absl::Status CheckNewAddress(api::Client& node, const ledger::Membership& members,
                             const ledger::Action& action);

}  // namespace symbolon
