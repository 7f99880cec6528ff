#pragma once
// Decides which requests for approval can no longer be carried out, because their records have changed.

#include <absl/status/statusor.h>

#include <string_view>
#include <vector>

#include "office/model/approval.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

bool IsCorrectionOfOne(const Intent& intent);
// Such a request outlasts its versions, because the approval also covers the rest of the table (table_approval.h).
bool IsApprovedTable(const ApprovalRequest& request);

// Returns the reason (LapsedRequest::why) if a stored request would correct a value that has changed since the
// version that it names, and else an empty text. Call it before FollowVersions.
absl::StatusOr<std::string_view> WhyOvertaken(VaultWithSearch& vault, const ApprovalRequest& request);

// Makes a request to change records name the versions that they have now. An approval does not pass to a new version.
absl::Status FollowVersions(VaultWithSearch& vault, ApprovalRequest& request);

// A change of status that its author must finish is bound to versions. Returns whether it cannot be finished, because one
// of them has ended, or the survivor that it names.
absl::StatusOr<bool> HasLostItsVersions(VaultWithSearch& vault, const Intent& intent);

// Returns the reason if a version that the request needs has ended, and else an empty text. Call it after FollowVersions.
absl::StatusOr<std::string_view> WhyStale(VaultWithSearch& vault, const ApprovalRequest& request);

// Returns, in ascending order, the requests that name a revoked or replaced version. Of a range of ids, it looks at the
// first 100. This one query saves reading the records of all other requests.
absl::StatusOr<std::vector<uint64_t>> RequestsAboutEndedVersions(VaultWithSearch& vault);

// Ends the requests of all offices for which one of these reasons holds. Returns the remaining requests that may answer a
// case. The vault must be in no transaction.
absl::StatusOr<std::vector<ApprovalRequest>> EndStaleRequests(VaultWithSearch& vault);

// Cancels all offices' requests to reinstate this version, or to suspend it for a cause in `added`. Requests for
// other suspensions and for revocations remain. Call it in the transaction that changes the record's causes of
// suspension.
absl::Status EndOutdatedRequests(VaultWithSearch& vault, RecordId version, const Causes& added);

}  // namespace symbolon::office
