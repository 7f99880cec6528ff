#include "office/publish/check_file.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/column_questions.h"
#include "office/publish/ended_rows.h"
#include "office/publish/judge_row.h"
#include "office/publish/revoked_rows.h"
#include "office/publish/row_statuses.h"
#include "office/publish/survey_steps.h"
#include "office/publish/table_numbering.h"
#include "office/publish/table_run.h"
#include "office/publish/table_source.h"
#include "office/publish/visa_rows.h"

namespace symbolon::office {

absl::StatusOr<PublishSummary> CheckFile(const PublishOptions& options, Vault* vault,
                                         const ledger::LookupRules& lookups,
                                         const PublishCallbacks& callbacks) {
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMappingWithAnswers(options, vault));
  PublishSummary summary;
  ASSIGN_OR_RETURN(const EndedRows ended, EndedRows::Read(options.file, mapping));
  std::optional<TableSource> source;
  std::optional<ListedRows> listed;
  std::optional<OfficeLog::As> from_source;
  std::optional<Admitter> admitter;
  std::optional<RowComparer> comparer;
  std::optional<VisaRows> visas;
  std::optional<RunLimit> limit;
  std::optional<RowStatuses> statuses;
  RevokedRows revoked_rows(vault, options);
  RETURN_IF_ERROR(revoked_rows.Begin(mapping));
  std::optional<TableNumbering> numbering;
  std::optional<TableRun> run;
  SurveyHooks hooks;
  if (vault != nullptr) {
    ASSIGN_OR_RETURN(TableSource found, TableSource::Find(*vault, options, mapping));
    source.emplace(std::move(found));
    ASSIGN_OR_RETURN(ListedRows before,
                     ListedRows::Read(*vault, mapping, source->source(), source->headings()));
    from_source.emplace(vault->log(), AuthorFrom(*vault, listed.emplace(std::move(before)).source()));
    admitter.emplace(*vault, Admitter::kTable);
    comparer.emplace(*vault);
    visas.emplace(*vault, options, mapping);
    ASSIGN_OR_RETURN(RunLimit of_source, RunLimit::Read(*vault, mapping, NowMs()));
    statuses.emplace(*vault, *source, *listed, limit.emplace(std::move(of_source)));
    numbering.emplace(*vault, options, mapping);
    run.emplace(*vault, options);
    hooks.prepare = [&](SurveyedRow& row) { PrepareComparison(*comparer, row); };
    hooks.expect = [&](std::span<const SurveyedRow> rows) { return ExpectSurveyed(*comparer, rows); };
    hooks.refused = [&](const ImportedRow& row, const TableRow& cells) {
      return statuses->AddRefused(row, cells, options.changes_statuses, summary);
    };
  }
  hooks.between = [&](uint64_t rows, uint64_t total) {
    if (comparer) comparer->Pause();
    callbacks.on_checking(rows, total);
    return absl::OkStatus();
  };
  const auto compare = [&](SurveyedRow& row) -> absl::StatusOr<std::string> {
    ASSIGN_OR_RETURN(
        Comparison found,
        comparer ? comparer->Compare(*row.record, row.key, row.keys, row.stored, row.status) : Comparison());
    if (visas) RETURN_IF_ERROR(visas->Review(*row.record, row.key, row.status, found));
    if (numbering) RETURN_IF_ERROR(numbering->Review(row, found));
    ASSIGN_OR_RETURN(const Admission decision,
                     JudgeRow(vault, statuses ? &*statuses : nullptr, admitter ? &*admitter : nullptr, ended,
                              options, row, found, summary));
    row.is_new = found.known == Known::kNew;
    if (run) RETURN_IF_ERROR(run->Add(row, found, decision));
    if (decision.action != RowDecision::kRefuse) RETURN_IF_ERROR(revoked_rows.Note(row, found));
    if (row.IsLeftOut() || decision.action == RowDecision::kRefuse) return std::string(decision.reason);
    summary.to_attest += decision.attests() ? 1 : 0;
    summary.unchanged += decision.action == RowDecision::kKeep && !decision.needs_case() ? 1 : 0;
    summary.ended += found.known == Known::kEnded || found.known == Known::kRevokedInRegister ? 1 : 0;
    return "";
  };
  ASSIGN_OR_RETURN(Survey survey, SurveyFile(options.file, mapping, compare, hooks));
  if (numbering) numbering->Finish(survey, summary);
  if (run) RETURN_IF_ERROR(run->EndSurvey(mapping, survey));
  RETURN_IF_ERROR(ApplyEarlierAnswer(vault, mapping, survey));
  RETURN_IF_ERROR(ReportSurvey(vault, survey, mapping, lookups, summary));
  if (limit) {
    RETURN_IF_ERROR(limit->EndSurvey(survey, run->checksum(), survey.unreadable).status());
    if (limit->HasSeenRecords()) RETURN_IF_ERROR(source->WarnOfUnnamedSources(mapping, summary.warnings));
    limit->Forecast(summary);
  }
  if (statuses) statuses->WarnOfOtherCauses(summary);
  revoked_rows.Report(summary);
  return summary;
}

}  // namespace symbolon::office
