#pragma once
// Limits what one source's runs may change, so that a bad table changes few papers, or none
// (docs/specification/office.md#the-limit-of-a-run).

#include <absl/status/statusor.h>

#include "office/publish/table_plan.h"

namespace symbolon::office {

// Counts the plan's changes, and sets TablePlan::limit. It stores nothing.
absl::Status CheckLimit(Vault& vault, const TableInput& table, TablePlan& plan);

// Tells whether so many provisional suspensions are allowed, of which `added` are new.
bool MaySuspendProvisionally(const TableInput& table, const TablePlan& plan, uint64_t count, uint64_t added);

// Call it before the first change of a run that is within its limit. It uses up the allowance. Fails with Aborted
// (`changed_meanwhile`) if another run of the source has done so since the plan was made.
absl::Status UseAllowance(Vault& vault, const TableInput& table, const TablePlan& plan);

// Notes in the source's memory that the plan is applied, whole or only with its revocations and suspensions.
void NoteRun(const TableInput& table, const TablePlan& plan, RunMemory& memory);

}  // namespace symbolon::office
