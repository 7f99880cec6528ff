#include "office/publish/publisher.h"

#include <filesystem>

#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/executor/begin.h"
#include "office/executor/lookup_tags.h"
#include "office/publish/apply_plan.h"
#include "office/publish/approve_plan.h"
#include "office/publish/column_questions.h"
#include "office/publish/credential_folder.h"
#include "office/publish/plan_table.h"
#include "office/publish/report_survey.h"
#include "office/publish/unsearchable.h"
#include "office/tagging/tag_published.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/records/filings.h"

namespace symbolon::office {
namespace {

// Unlike a dry run, this keeps the people who need protection, and lets other programs use the signing key.
absl::StatusOr<TablePlan> PlanPublication(const PublishingOffice& office, const TableInput& table) {
  const files::FileDescriptor pause = PauseBackgroundTagging(office.registrar.profile());
  RETURN_IF_ERROR(Filings(office.vault).CheckIsOpen(office.vault.log().office()));
  PlanRequest request{.finished = office.finished};
  ASSIGN_OR_RETURN(request.needs_intent, NeedsIntent(office.vault));
  request.on_rows = [&](std::span<const SurveyedRow> rows) {
    std::vector<ProtectedPeople::Seen> seen(rows.size());
    for (size_t i = 0; i < rows.size(); ++i) seen[i].record = rows[i].AsRead();
    return ProtectedPeople(office.vault).Add(std::move(seen));
  };
  uint64_t at_last_turn = 0;
  request.between = [&](uint64_t rows, uint64_t total) {
    office.callbacks.on_checking(rows, total);
    if (rows - at_last_turn < table.options.batch_size) return absl::OkStatus();
    at_last_turn = rows;
    return office.concurrent.LetOthersWork();
  };
  return PlanTable(office.vault, table, request);
}

// A person may take long to answer, so others work meanwhile.
absl::Status AskAboutPlan(const PublishingOffice& office, const TableInput& table, TablePlan& plan) {
  const std::vector<std::string> questions = QuestionsOf(table, plan);
  const bool asks_of_revoked = office.callbacks.confirm_revoked && plan.revoked_rows.HasQuestion();
  if (questions.empty() && !asks_of_revoked) return absl::OkStatus();
  return office.concurrent.LetOthersWork([&] {
    if (asks_of_revoked) plan.revoked_rows.Ask(office.callbacks);
    for (const std::string& question : questions)
      RETURN_IF_ERROR(office.callbacks.ask(plan.summary, question));
    return absl::OkStatus();
  });
}

// Returns whether the revocations and suspensions of a refused table are to be applied.
absl::StatusOr<bool> AskAboutEndings(const PublishingOffice& office, TablePlan& plan) {
  if (plan.statuses.changes.empty()) return plan.run.JoinsRevocation();
  plan.statuses.Report(plan.summary);
  const std::string question = plan.statuses.Question();
  bool is_confirmed = true;
  RETURN_IF_ERROR(office.concurrent.LetOthersWork([&] {
    if (!question.empty()) is_confirmed = office.callbacks.ask(plan.summary, question).ok();
    return absl::OkStatus();
  }));
  return is_confirmed;
}

absl::Status PublishEndings(const PublishingOffice& office, const TableInput& table, TablePlan& plan) {
  const bool had_changes = !plan.statuses.changes.empty();
  plan.statuses.KeepOnlyEndings(/*only_certain=*/!plan.OnlyDiffers());
  // The table lifts nothing, but it shows that its source still runs. So no later list is an edit of it.
  if (plan.OnlyDiffers() && had_changes && plan.statuses.changes.empty())
    RETURN_IF_ERROR(table.source.Note());
  ASSIGN_OR_RETURN(const bool is_confirmed, AskAboutEndings(office, plan));
  return ApplyEndings(office, table, plan, is_confirmed);
}

absl::Status PublishWhole(const PublishingOffice& office, const TableInput& table, TablePlan& plan) {
  if (plan.survey.bad > 0 && table.options.skip_bad) {
    plan.summary.refused_file = BadRowsFile(table.options);
    RETURN_IF_ERROR(WriteBadRows(table.options.file, table.mapping, plan.survey, plan.summary.refused_file));
  }
  RETURN_IF_ERROR(office.callbacks.on_checked(plan.summary));
  RETURN_IF_ERROR(AskAboutPlan(office, table, plan));
  return ApplyPlan(office, table, plan);
}

// Returns nothing, and has changed no record, if a further kind of change is past the limit.
absl::StatusOr<std::optional<PublishSummary>> PublishWithinLimit(const PublishingOffice& office,
                                                                 const TableInput& table,
                                                                 const Begun& begun) {
  Vault& vault = office.vault;
  const OfficeLog::As from_source(vault.log(), AuthorFrom(vault, table.source.source()));
  ASSIGN_OR_RETURN(TablePlan plan, PlanPublication(office, table));
  table.limit.ForgetReturns(plan.run.LeftEnded());
  RETURN_IF_ERROR(plan.notes.TellOfOtherRecords());
  const bool is_refused = plan.IsRefused(table.options);
  ASSIGN_OR_RETURN(const bool is_past_limit,
                   table.limit.EndSurvey(plan.survey, plan.run.checksum(), is_refused));
  if (is_past_limit) return std::nullopt;

  PublishSummary& summary = plan.summary;
  summary.expired = begun.expired;
  summary.batches = begun.batches;
  for (const PublishedBatch& batch : begun.batches) summary.attested += batch.count;
  summary.ended = plan.ended;
  RETURN_IF_ERROR(OpenColumnQuestions(vault, table.options, table.mapping, plan.survey));
  const auto lookups = LookupRulesOf(office.registrar.trust(), office.registrar.profile().agency);
  RETURN_IF_ERROR(ReportSurvey(&vault, plan.survey, table.mapping, lookups, summary));
  if (table.limit.HasSeenRecords())
    RETURN_IF_ERROR(table.source.WarnOfUnnamedSources(table.mapping, summary.warnings));
  RETURN_IF_ERROR(is_refused ? PublishEndings(office, table, plan) : PublishWhole(office, table, plan));
  return std::move(summary);
}

}  // namespace

absl::StatusOr<PublishSummary> Publish(Registrar& registrar, Vault& vault, const PublishOptions& options,
                                       const PublishCallbacks& callbacks) {
  if (std::error_code ignored; std::filesystem::is_other(options.file, ignored)) {
    return absl::InvalidArgumentError(
        options.file + " is a pipe or a device, but the table is read twice: save it as a file");
  }
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMappingWithAnswers(options, &vault));
  if (!options.guesses_confirmed) RETURN_IF_ERROR(mapping.CheckAnswered(options.mapping_file));
  if (!options.out.empty()) RETURN_IF_ERROR(PrepareCredentialFolder(options.out));
  ASSIGN_OR_RETURN(RunLimit limit, RunLimit::Read(vault, mapping, registrar.Now()));
  ASSIGN_OR_RETURN(TableSource source, TableSource::Find(vault, options, mapping));
  std::optional<OfficeLog::As> from_source(std::in_place, vault.log(), AuthorFrom(vault, source.source()));
  ASSIGN_OR_RETURN(const Begun begun, BeginPublishing(registrar, vault, callbacks.revoke_lost));
  from_source.reset();
  for (;;) {
    const bool may_overwrite =
        options.correct || options.again || options.decision || !mapping.statuses.empty();
    ConcurrentChanges concurrent(registrar, vault, may_overwrite);
    TableSource fresh = source;
    ASSIGN_OR_RETURN(std::optional<PublishSummary> summary,
                     PublishWithinLimit({registrar, vault, concurrent, callbacks, begun.batches},
                                        {options, mapping, fresh, limit}, begun));
    if (summary) return *std::move(summary);
  }
}

}  // namespace symbolon::office
