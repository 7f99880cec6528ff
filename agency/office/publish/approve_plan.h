#pragma once
// Describes a table's plan to the person who runs it, and to the second clerk who may have to approve it.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/publish/table_plan.h"

namespace symbolon::office {

// Tells whether the office has rules for approvals, or requests that a table may end. Only then does a plan need an intent.
absl::StatusOr<bool> NeedsIntent(Vault& vault);

// Returns the questions that the person has to confirm, in order. New records need no confirmation.
std::vector<std::string> QuestionsOf(const TableInput& table, const TablePlan& plan);

// These return what an approval of the whole plan is bound to, and of a plan that only revokes and suspends.
Intent IntentOfPlan(const TableInput& table, const TablePlan& plan);
Intent IntentOfEndings(const TablePlan& plan);

// Drops the changes of status that are in doubt, if an approval covers all but those. Returns whether it has.
absl::StatusOr<bool> KeepToApproval(Vault& vault, uint64_t now_ms, const TableInput& table, TablePlan& plan);

}  // namespace symbolon::office
