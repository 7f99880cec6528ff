#pragma once
// Scans a vault (an office's record store) for suspect records: valid records that today's admission rules would not
// publish, or that an earlier release may have made valid again after a revocation, suspension or erasure. It changes
// no status.

#include "office/admission/revived.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

using OnChecking = std::function<absl::Status(uint64_t done, uint64_t total)>;
using OnChecked = std::function<absl::Status(RecordId id, const HeldRecord& held)>;

struct VaultChecked {
  uint64_t records = 0;  // the unrevoked records that this run has read
  uint64_t opened = 0;   // the cases that this run has opened
  bool resumed = false;  // This run has continued an interrupted run.
};

// Opens a case (a question for a clerk) for each suspect record, unless a clerk has already decided about it. An error
// from `on_progress` interrupts the check, and the next call resumes it. Memory grows only with the records that were
// revoked, erased, suspended or manually corrected.
// `on_record` gets each unrevoked record, in the name of its office.
absl::StatusOr<VaultChecked> CheckVault(Vault& vault, const OnChecking& on_progress,
                                        const OnChecked& on_record = nullptr);
// Returns one Doubt for each record that may have been wrongly made valid again, and stores nothing. A record is not
// listed merely because a later duplicate of it was revoked or erased.
absl::StatusOr<std::vector<Doubt>> FindRevived(Vault& vault);
// Compares the records that are being merged into `vault` with its other records. A valid copy of a revoked or erased
// record is added to the conflicts in `result`. Any other problem opens a case.
absl::Status CheckMerged(Vault& vault, MergeResult& result);

}  // namespace symbolon::office
