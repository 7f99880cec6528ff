#pragma once
// Finds out whether a register has sent the same rows before, and would now take back what its later tables have changed.

#include <absl/status/statusor.h>

#include "office/publish/table_plan.h"

namespace symbolon::office {

// If one of the plan's unconfirmed changes does so, this fills in the two runs of `reason`, and returns true.
absl::StatusOr<bool> TakesBackLaterRun(Vault& vault, const TableInput& table, const TablePlan& plan,
                                       HoldReason& reason);

// A person has confirmed the revocations and suspensions of a held table, and an earlier table knows nothing of them. If the
// plan is that of an earlier table, this takes the lifting of their provisional suspensions out of it, and keeps their rows.
absl::Status KeepConfirmedEndings(Vault& vault, const TableInput& table, TablePlan& plan);

}  // namespace symbolon::office
