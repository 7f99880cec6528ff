#pragma once
// Finds the valid records that admission would stop today, or that an earlier release may have revived. It changes no status.

#include "office/admission/revived.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

using OnChecking = std::function<absl::Status(uint64_t done, uint64_t total)>;

struct VaultChecked {
  uint64_t records = 0;  // This run has read so many unrevoked records.
  uint64_t opened = 0;   // It has opened so many cases.
  bool resumed = false;  // An interrupted run had checked the records before those.
};

// Opens a case for each such record, unless a clerk has decided about it. An error from `on_progress` interrupts the check, and
// the next call continues it. Memory grows only with the records that were ended, suspended or corrected by hand.
absl::StatusOr<VaultChecked> CheckVault(Vault& vault, const OnChecking& on_progress);
// Lists one doubt for each such record, and stores nothing. A record is not revived by a later duplicate that has ended.
absl::StatusOr<std::vector<Doubt>> FindRevived(Vault& vault);
// Compares a vault that is being merged with the other records. A valid copy of an ended record becomes a conflict in `result`,
// and any other objection a case.
absl::Status CheckMerged(Vault& vault, MergeResult& result);

}  // namespace symbolon::office
