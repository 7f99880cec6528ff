#pragma once
// The steps of a table's first reading that a dry run and a publication share.

#include <span>

#include "office/publish/row_comparer.h"
#include "office/publish/survey.h"

namespace symbolon::office {

// Computes what the comparison with the vault needs. It is thread-safe.
void PrepareComparison(const RowComparer& comparer, SurveyedRow& row);
// Prefetches what the comparison of these rows will read.
absl::Status ExpectSurveyed(RowComparer& comparer, std::span<const SurveyedRow> rows);
// Moves the survey's findings into the summary, and adds the warnings about the whole table. `vault` may be null.
absl::Status ReportSurvey(Vault* vault, Survey& survey, const Mapping& mapping,
                          const ledger::LookupRules& lookups, PublishSummary& summary);

}  // namespace symbolon::office
