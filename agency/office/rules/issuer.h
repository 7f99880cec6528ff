#pragma once
// The ledger gives one right for all travel documents. This rule says which kinds an agency issues with it.

#include <absl/status/status.h>

#include <string>

#include "identity/record.h"
#include "ledger/members/registry.h"

namespace symbolon::office {

// Fails with FailedPrecondition for an eVisa of an agency that is no state's, and for a passport or a card of an agency
// that has declared to issue only visas. Posts would never learn that such a passport was revoked.
absl::Status CheckIsIssuedBy(const ledger::Registry& registry, const std::string& agency,
                             const identity::Record& record);

}  // namespace symbolon::office
