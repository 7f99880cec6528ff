#pragma once
// Finds the valid records that admission would stop today, or that an earlier release may have brought back after their
// revocation, suspension or erasure. It changes no status.

#include "office/admission/revived.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

using OnChecking = std::function<absl::Status(uint64_t done, uint64_t total)>;

struct VaultChecked {
  uint64_t records = 0;  // the unrevoked records that this run has read
  uint64_t opened = 0;   // the cases that this run has opened
  bool resumed = false;  // This run has continued an interrupted one.
};

// Opens a case for each such record, unless a clerk has decided about it. An error from `on_progress` interrupts the check,
// and the next call continues it. Memory grows only with the records that were ended, suspended or corrected by hand.
absl::StatusOr<VaultChecked> CheckVault(Vault& vault, const OnChecking& on_progress);
// Lists one Doubt for each record that may have been brought back, and stores nothing. A later duplicate that has ended is
// no reason for a doubt.
absl::StatusOr<std::vector<Doubt>> FindRevived(Vault& vault);
// Compares a vault that is being merged with the other records. A valid copy of an ended record becomes a conflict in
// `result`, and any other objection a case.
absl::Status CheckMerged(Vault& vault, MergeResult& result);

}  // namespace symbolon::office
