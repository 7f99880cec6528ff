#pragma once
// The ledger has a single permission for issuing all kinds of travel document. This rule restricts which kinds an
// agency may issue.

#include <absl/status/status.h>

#include <string>

#include "identity/record.h"
#include "ledger/members/registry.h"

namespace symbolon::office {

// Fails with FailedPrecondition for an eVisa if the agency's id does not begin with a state's code. Also fails for a
// passport or an identity card if the agency has declared that it issues only visas, because border posts would never
// learn of that document's revocation.
absl::Status CheckIsIssuedBy(const ledger::Registry& registry, const std::string& agency,
                             const identity::Record& record);

}  // namespace symbolon::office
