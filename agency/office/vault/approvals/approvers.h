#pragma once
// Who may see a request for approval, and so decide about it.

#include <absl/status/statusor.h>

#include "office/model/approval.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Tells whether the actor may not see a request of its own jurisdiction, because another office has restricted its record.
bool IsHiddenFrom(const Actor& actor, const ApprovalRequest& request);
// Tells whether the request belongs to the actor's jurisdiction, and is not hidden from the actor.
absl::StatusOr<bool> SeesRequest(VaultWithSearch& vault, const Actor& actor, const ApprovalRequest& request);

// Tells whether the staff has a clerk or a token that could approve the request.
absl::StatusOr<bool> HasApprover(VaultWithSearch& vault, const ApprovalRequest& request);

}  // namespace symbolon::office
