#include "office/publish/publisher.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/executor/begin.h"
#include "office/executor/lookup_tags.h"
#include "office/publish/apply_plan.h"
#include "office/publish/approve_plan.h"
#include "office/publish/column_questions.h"
#include "office/publish/credential_folder.h"
#include "office/publish/held_rows.h"
#include "office/publish/plan_table.h"
#include "office/publish/report_survey.h"
#include "office/publish/run_limit.h"
#include "office/publish/table_source.h"
#include "office/publish/unsearchable.h"
#include "office/tagging/tag_published.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/records/filings.h"

namespace symbolon::office {
namespace {

// Unlike a dry run, this keeps the people who need protection, and lets other programs use the signing key.
absl::StatusOr<TablePlan> PlanPublication(const PublishingOffice& office, const TableInput& table,
                                          bool is_stopped) {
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
  request.check_limit = [&](TablePlan& plan) {
    plan.survey.unreadable |= is_stopped;
    plan.only_ends = is_stopped || plan.IsRefused(table.options);
    if (plan.only_ends) plan.statuses.KeepOnlyEndings(/*only_certain=*/!plan.OnlyDiffers());
    return CheckLimit(office.vault, table, plan);
  };
  return PlanTable(office.vault, table, request);
}

absl::StatusOr<std::vector<StatedAnswer>> AskAboutDoubts(const PublishingOffice& office,
                                                         const TablePlan& plan) {
  std::vector<StatedAnswer> answers;
  if (!office.callbacks.answer_doubts || plan.only_ends || plan.survey.doubts.open.empty()) return answers;
  RETURN_IF_ERROR(office.concurrent.LetOthersWork([&] {
    answers = office.callbacks.answer_doubts(QuestionsWithExamples(plan.survey.doubts));
    return absl::OkStatus();
  }));
  return answers;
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

// Returns whether the revocations and suspensions of a refused or held table are to be applied.
absl::StatusOr<bool> AskAboutEndings(const PublishingOffice& office, TablePlan& plan) {
  if (plan.statuses.changes.empty()) return plan.run.JoinsRevocation();
  const std::string question = plan.statuses.Question();
  bool is_confirmed = true;
  RETURN_IF_ERROR(office.concurrent.LetOthersWork([&] {
    if (!question.empty()) is_confirmed = office.callbacks.ask(plan.summary, question).ok();
    return absl::OkStatus();
  }));
  return is_confirmed;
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

// With `is_stopped`, the table only revokes and suspends, as if it were refused.
absl::StatusOr<PublishSummary> PlanAndApply(const PublishingOffice& office, const TableInput& table,
                                            bool is_stopped) {
  Vault& vault = office.vault;
  ASSIGN_OR_RETURN(TablePlan plan, PlanPublication(office, table, is_stopped));
  ASSIGN_OR_RETURN(const std::vector<StatedAnswer> answers, AskAboutDoubts(office, plan));
  if (!answers.empty()) {
    PublishOptions answered = table.options;
    std::ranges::copy(answers, std::back_inserter(answered.doubt_answers));
    return PlanAndApply(office, {answered, table.mapping, table.memory, table.now_ms}, is_stopped);
  }
  WithholdStatuses(table, plan);

  PublishSummary& summary = plan.summary;
  summary.batches.assign(office.finished.begin(), office.finished.end());
  for (const PublishedBatch& batch : office.finished) summary.attested += batch.count;
  summary.ended = plan.ended;
  if (!plan.limit.is_held) {
    RETURN_IF_ERROR(plan.notes.TellOfOtherRecords());
    RETURN_IF_ERROR(OpenColumnQuestions(vault, table.options, table.mapping, plan.survey));
  }
  const auto lookups = LookupRulesOf(office.registrar.trust(), office.registrar.profile().agency);
  RETURN_IF_ERROR(ReportSurvey(&vault, plan.survey, table.mapping, lookups, summary));
  if (plan.changes.records > 0) RETURN_IF_ERROR(WarnOfUnnamedSources(vault, table.mapping, summary.warnings));

  if (plan.limit.is_held || plan.only_ends) {
    ASSIGN_OR_RETURN(const bool is_confirmed, AskAboutEndings(office, plan));
    RETURN_IF_ERROR((plan.limit.is_held ? HoldPlan : ApplyEndings)(office, table, plan, is_confirmed));
  } else {
    RETURN_IF_ERROR(PublishWhole(office, table, plan));
  }
  return std::move(summary);
}

// A vault that lacks attestations publishes nothing, but the papers that it has must not stay green for that. Returns
// `stopped`, with what the table has done.
absl::Status EndRecordsDespite(const absl::Status& stopped, const PublishingOffice& office,
                               const TableInput& table) {
  if (table.mapping.statuses.empty()) return stopped;
  absl::StatusOr<PublishSummary> summary = PlanAndApply(office, table, /*is_stopped=*/true);
  std::string done =
      "The table's revocations and suspensions were not applied either, so those papers stay valid";
  if (summary.ok() && summary->not_revoked + summary->not_suspended == 0 && !summary->held)
    done = fmt::format("Of the records that the vault has, the table has revoked {} and suspended {}",
                       summary->status_counts[Act::kRevoke], summary->status_counts[Act::kSuspend]);
  if (summary.ok() && summary->held) done = "The table is past its limit too: see `symbolon records cases`";
  return WithReason(absl::Status(stopped.code(), fmt::format("{}. {}", std::string(stopped.message()), done)),
                    kLostAttestations);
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
  ASSIGN_OR_RETURN(const Source source, FindSource(vault, mapping));
  const OfficeLog::As from_source(vault.log(), AuthorFrom(vault, source));
  const absl::StatusOr<Begun> begun = BeginPublishing(registrar, vault, callbacks.revoke_lost);
  if (ReasonOf(begun.status()) != kLostAttestations) RETURN_IF_ERROR(begun.status());
  RunMemories memories(vault, *mapping.type, vault.log().office());
  RETURN_IF_ERROR(memories.Gather(source));
  ASSIGN_OR_RETURN(const RunMemory memory, memories.Of(source.name));

  const bool may_overwrite =
      options.correct || options.again || options.decision || !mapping.statuses.empty();
  ConcurrentChanges concurrent(registrar, vault, may_overwrite);
  const TableInput table{options, mapping, memory, registrar.Now()};
  if (!begun.ok())
    return EndRecordsDespite(begun.status(), {registrar, vault, concurrent, callbacks, {}}, table);
  ASSIGN_OR_RETURN(
      PublishSummary summary,
      PlanAndApply({registrar, vault, concurrent, callbacks, begun->batches}, table, /*is_stopped=*/false));
  summary.expired = begun->expired;
  return summary;
}

}  // namespace symbolon::office
