#pragma once
// Judges one row of a table before anything is published. A dry run and a publication share this step.

#include "office/admission/people_check.h"
#include "office/publish/ended_rows.h"
#include "office/publish/row_statuses.h"

namespace symbolon::office {

RowPolicy PolicyOf(const PublishOptions& options, std::optional<RowStatus> status);

// The ended record with this number and birthday is a stranger's, or had wrong names. Only a clerk can tell whether its
// suspensions and corrections concern the row.
bool HasOtherNames(const Comparison& found);

// Decides about the row, and adds its findings to `summary`. Without a vault there are no `statuses` and no `people`.
absl::StatusOr<RowDecision> JudgeRow(Vault* vault, RowStatuses* statuses, PeopleCheck* people,
                                     const EndedRows& ended, const PublishOptions& options, ImportedRow& row,
                                     const Comparison& found, PublishSummary& summary);

}  // namespace symbolon::office
