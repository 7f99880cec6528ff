#pragma once
// Reports what the first reading of a table has found.

#include "office/publish/survey.h"

namespace symbolon::office {

// Moves the survey's findings into the summary, and adds the warnings about the whole table. `vault` may be null.
absl::Status ReportSurvey(Vault* vault, Survey& survey, const Mapping& mapping,
                          const ledger::LookupRules& lookups, PublishSummary& summary);

}  // namespace symbolon::office
