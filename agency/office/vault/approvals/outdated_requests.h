#pragma once
// Decides which requests for approval can no longer be carried out, because their records have changed.

#include <absl/status/statusor.h>

#include <string_view>
#include <vector>

#include "office/model/approval.h"
#include "office/vault/log/revisions.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Tells whether a request for this intent applies only to the revision that its records had when it was made.
bool IsBoundToRevision(const Intent& intent);
// Returns the newest revision among these records, whichever versions name them.
absl::StatusOr<Revision> RevisionOf(VaultWithSearch& vault, const std::vector<RecordId>& ids);
// Such a request outlasts its versions, because the approval also covers the rest of the table (table_approval.h).
bool IsApprovedTable(const ApprovalRequest& request);

// Returns the reason (LapsedRequest::why) if a later act on one of its records has outdated the request, and else an
// empty text.
absl::StatusOr<std::string_view> WhyOvertaken(VaultWithSearch& vault, const ApprovalRequest& request);

// Makes a request for a suspension name the version that its record has now. An approval does not pass to a new version.
absl::Status FollowVersions(VaultWithSearch& vault, ApprovalRequest& request);

// A change of status that its author must finish is bound to versions. Returns whether it cannot be finished, because one
// of them has ended, or the survivor that it names.
absl::StatusOr<bool> HasLostItsVersions(VaultWithSearch& vault, const Intent& intent);

// Returns the reason if a version that the request needs has ended, and else an empty text. Call it after FollowVersions.
absl::StatusOr<std::string_view> WhyStale(VaultWithSearch& vault, const ApprovalRequest& request);

// Returns, in ascending order, the requests that name a revoked or replaced version, or a record that has changed since
// they were made. This one query saves reading the records of all other requests.
absl::StatusOr<std::vector<uint64_t>> RequestsAboutChangedRecords(VaultWithSearch& vault);

// Ends the requests of all offices for which one of these reasons holds. Returns the remaining requests that may answer a
// case. The vault must be in no transaction.
absl::StatusOr<std::vector<ApprovalRequest>> EndStaleRequests(VaultWithSearch& vault);

// Cancels all offices' requests to reinstate this version, also those of tables, or to suspend it for a cause in `added`.
// Call it in the transaction that changes the record's causes of suspension.
absl::Status EndOutdatedRequests(VaultWithSearch& vault, RecordId version, const Causes& added);

}  // namespace symbolon::office
