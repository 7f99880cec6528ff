#pragma once
// Keeps requests to revoke duplicates from ending all of a person's records between them.

#include <absl/status/statusor.h>

#include <string_view>
#include <vector>

#include "office/model/approval.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// These mark the lines of a request that name a survivor. Waiting requests contain them, so they never change.
inline constexpr std::string_view kReplacedBy = ": revoked, replaced by ",
                                  kSurvivorOfEnded = "survivor: attestation ";

// Returns the first hundred survivors that the request names.
absl::StatusOr<std::vector<RecordId>> SurvivorsIn(VaultWithSearch& vault, const Intent& intent);

// Fails with `request_waits` if `intent` revokes a duplicate, and waiting requests revoke every record that could be kept
// in its place.
absl::Status CheckOneRecordIsKept(VaultWithSearch& vault, const Intent& intent, const Why& why,
                                  const std::vector<ApprovalRequest>& waiting);

}  // namespace symbolon::office
