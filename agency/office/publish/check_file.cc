#include "office/publish/check_file.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/column_questions.h"
#include "office/publish/held_rows.h"
#include "office/publish/judge_row.h"
#include "office/publish/plan_table.h"
#include "office/publish/report_survey.h"
#include "office/publish/run_limit.h"
#include "office/publish/table_source.h"
#include "office/vault/cases/run_memories.h"

namespace symbolon::office {
namespace {

// Without a vault, every row is new.
absl::StatusOr<PublishSummary> CheckRowsAlone(const PublishOptions& options, const Mapping& mapping,
                                              const ledger::LookupRules& lookups, const PlanRequest& request,
                                              std::span<const Refusal> late_doubts = {}) {
  PublishSummary summary;
  ASSIGN_OR_RETURN(const EndedRows ended, EndedRows::Read(options.file, mapping));
  RowJudge judge(options, ended, summary);
  RevokedRows revoked_rows(nullptr, options);
  RETURN_IF_ERROR(revoked_rows.Begin(mapping));
  const auto check = [&](SurveyedRow& row) -> absl::StatusOr<std::string> {
    ASSIGN_OR_RETURN(const Admission decision, judge.Judge(row, {}));
    row.is_new = true;
    summary.to_attest += decision.attests();
    if (decision.action != RowDecision::kRefuse) RETURN_IF_ERROR(revoked_rows.Note(row, {}));
    return std::string(decision.reason);
  };
  ASSIGN_OR_RETURN(Survey survey, SurveyFile(options.file, mapping, check,
                                             {.doubts = {nullptr, options.doubt_answers, late_doubts},
                                              .between = request.between}));
  // A pipe cannot be read again.
  if (std::error_code ignored;
      !survey.doubts.late.empty() && !survey.unreadable && !std::filesystem::is_other(options.file, ignored))
    return CheckRowsAlone(options, mapping, lookups, request, survey.doubts.late);
  RETURN_IF_ERROR(ApplyEarlierAnswer(nullptr, mapping, survey));
  HoldRowsWithUnreadStatus(survey);
  RETURN_IF_ERROR(ReportSurvey(nullptr, survey, mapping, lookups, summary));
  revoked_rows.Report(summary);
  return summary;
}

}  // namespace

absl::StatusOr<PublishSummary> CheckFile(const PublishOptions& options, Vault* vault,
                                         const ledger::LookupRules& lookups,
                                         const PublishCallbacks& callbacks) {
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMappingWithAnswers(options, vault));
  PlanRequest request{.between = [&](uint64_t rows, uint64_t total) {
    callbacks.on_checking(rows, total);
    return absl::OkStatus();
  }};
  if (vault == nullptr) return CheckRowsAlone(options, mapping, lookups, request);

  ASSIGN_OR_RETURN(Source source, FindSource(*vault, mapping));
  ASSIGN_OR_RETURN(const RunMemory memory,
                   RunMemories(*vault, *mapping.type, vault->log().office()).Of(source.name));
  const OfficeLog::As from_source(vault->log(), AuthorFrom(*vault, std::move(source)));
  const TableInput table{options, mapping, memory, NowMs()};
  request.check_limit = [&](TablePlan& plan) {
    plan.only_ends = plan.survey.unreadable;
    return CheckLimit(*vault, table, plan);
  };
  ASSIGN_OR_RETURN(TablePlan plan, PlanTable(*vault, table, request));
  PublishSummary& summary = plan.summary;
  summary.to_attest = plan.forecast.to_attest;
  summary.unchanged = plan.forecast.unchanged;
  summary.ended = plan.forecast.ended;
  RETURN_IF_ERROR(ReportSurvey(vault, plan.survey, mapping, lookups, summary));
  if (plan.changes.records > 0) RETURN_IF_ERROR(WarnOfUnnamedSources(*vault, mapping, summary.warnings));
  ForecastHold(plan, summary);
  plan.statuses.WarnOfOtherCauses(summary);
  plan.revoked_rows.Report(summary);
  return std::move(summary);
}

}  // namespace symbolon::office
