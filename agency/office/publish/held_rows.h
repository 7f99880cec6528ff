#pragma once
// Keeps the rows of a source that wait for a person, and the question about them. A later table replaces only the held rows
// that it lists, so that a day's differences cannot vanish.

#include <absl/status/status.h>

#include "office/publish/table_plan.h"

namespace symbolon::office {

// Takes those changes of status out of the plan that wait: all of a held table, and the unconfirmed ones of a watched
// folder. The plan gets provisional suspensions in their place, if the limit allows that many.
void WithholdStatuses(const TableInput& table, TablePlan& plan);

// Stores the rows of a held table. Call it before its provisional suspensions are made.
absl::Status HoldRows(Vault& vault, const TableInput& table, TablePlan& plan);

// Stores the answers that a person has given to the table's doubts, and the rows that its other doubts hold, unless the
// table is held. Call it before any row is attested.
absl::Status StoreDoubts(Vault& vault, const TableInput& table, const TablePlan& plan);

// Call it after a run's last change. It stores what the run means for the limit and the held rows, and reports the question.
absl::Status FinishRun(Vault& vault, const TableInput& table, TablePlan& plan);

// For a dry run, this warns if the table would be held.
void ForecastHold(const TablePlan& plan, PublishSummary& summary);

}  // namespace symbolon::office
