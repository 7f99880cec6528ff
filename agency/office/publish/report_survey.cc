#include "office/publish/report_survey.h"

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/publish/retention_warnings.h"
#include "office/publish/unsearchable.h"

namespace symbolon::office {

absl::Status ReportSurvey(Vault* vault, Survey& survey, const Mapping& mapping,
                          const ledger::LookupRules& lookups, PublishSummary& summary) {
  if (survey.seen && survey.good > 0) summary.unsearchable = FindUnsearchable(*survey.seen, lookups);
  // Look-ups find a list's records by their register's values, so nobody is warned.
  for (Unsearchable& way : summary.unsearchable) way.has_key &= !mapping.only_statuses;
  summary.rows = survey.good;
  summary.refused = survey.bad;
  summary.is_stopped = survey.unreadable;
  summary.has_blocking_rows = survey.bad > (survey.unreadable ? 0 : survey.waiting());
  summary.kept_refused = survey.kept_refused;
  summary.in_doubt = survey.in_doubt;
  for (const FoundDoubts::Open& open : survey.doubts.open)
    summary.doubts.push_back(QuestionOfDoubt(open.doubt));
  summary.doubts_with_examples = QuestionsWithExamples(survey.doubts);
  summary.left_out = survey.left_out;
  summary.refusals = std::move(survey.refusals);
  summary.sums = std::move(survey.sums);
  summary.odd = std::move(survey.odd);
  summary.warnings.insert(summary.warnings.begin(), survey.warnings.begin(), survey.warnings.end());
  summary.examples = std::move(survey.examples);
  summary.example_numbers = std::move(survey.example_numbers);
  if (mapping.only_statuses && !survey.seen) return absl::OkStatus();  // It has no record to keep.
  return WarnOfRetention(vault, mapping, summary);
}

}  // namespace symbolon::office
