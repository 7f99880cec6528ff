#pragma once
// Judges one row of a table before anything is published. A dry run and a publication share this step.

#include "office/admission/admitter.h"
#include "office/publish/ended_rows.h"
#include "office/publish/row_statuses.h"
#include "office/publish/survey.h"

namespace symbolon::office {

RowPolicy PolicyOf(const PublishOptions& options, const ImportedRow& row);

// Decides whether the row is published, waits for a clerk or is refused, and adds the findings to `summary`. `ended`
// holds the same table's revoked and suspended rows, and `found` is the row's comparison with the vault. `statuses`
// collects the status changes that the table demands. If `vault` is null, `statuses` and `admitter` are null too.
absl::StatusOr<Admission> JudgeRow(Vault* vault, RowStatuses* statuses, Admitter* admitter,
                                   const EndedRows& ended, const PublishOptions& options, SurveyedRow& row,
                                   const Comparison& found, PublishSummary& summary);

}  // namespace symbolon::office
