#pragma once
// Carries out a table's plan, once it is confirmed. The executor checks the approvals before the first change.

#include <absl/status/status.h>

#include "office/publish/attest_rows.h"

namespace symbolon::office {

// Applies the whole plan, and completes its summary.
absl::Status ApplyPlan(const PublishingOffice& office, const TableInput& table, TablePlan& plan);

// Applies the plan of a refused table, which only revokes and suspends. Without `is_confirmed`, it reports those changes as
// unapplied.
absl::Status ApplyEndings(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
                          bool is_confirmed);

// Stores the rows of a table that is past its limit, and the question about them. With `is_confirmed`, it makes the plan's
// provisional suspensions. It changes nothing else.
absl::Status HoldPlan(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
                      bool is_confirmed);

}  // namespace symbolon::office
