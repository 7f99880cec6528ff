#include "office/publish/apply_plan.h"

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/publish/apply_statuses.h"
#include "office/publish/approve_plan.h"
#include "office/publish/column_questions.h"
#include "office/publish/credential_folder.h"
#include "office/publish/held_rows.h"
#include "office/publish/retention_warnings.h"
#include "office/publish/run_limit.h"
#include "office/publish/table_source.h"
#include "office/tagging/tag_published.h"
#include "office/vault/cases/cases.h"
#include "office/vault/records/causes.h"

namespace symbolon::office {
namespace {

// Revokes and suspends before `attest` runs, and reinstates afterwards.
absl::Status ChangeRecords(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
                           const Intent& intent, const Steps& attest) {
  const auto steps = [&](const ApplyStep& step) -> absl::Status {
    RETURN_IF_ERROR(UseAllowance(office.vault, table, plan));
    RETURN_IF_ERROR(HoldRows(office.vault, table, plan));
    if (!plan.only_ends) RETURN_IF_ERROR(StoreDoubts(office.vault, table, plan));
    RETURN_IF_ERROR(NoteSource(office.vault, table.mapping));
    RETURN_IF_ERROR(plan.listed.StoreUnconfirmed());
    for (const Act act : {Act::kRevoke, Act::kSuspend})
      RETURN_IF_ERROR(ApplyStatuses(office.vault, plan.statuses, act, step, &office.concurrent));
    if (attest) RETURN_IF_ERROR(attest(step));
    return ApplyStatuses(office.vault, plan.statuses, Act::kReinstate, step, &office.concurrent);
  };
  RETURN_IF_ERROR(Executor(office.registrar).ApplyInSteps(intent, [&](const ApplyStep& step) -> absl::Status {
    ASSIGN_OR_RETURN(plan.summary.publication, plan.run.CarryOut(office.registrar.Now(), step, steps));
    return absl::OkStatus();
  }));
  plan.statuses.WarnOfOtherCauses(plan.summary);
  return absl::OkStatus();
}

// `why` is a further sentence about the statuses that were not applied, or empty.
absl::Status ReportStatuses(Vault& vault, TablePlan& plan, const std::string& why = "") {
  plan.statuses.Report(plan.summary);
  plan.statuses.unapplied.Report(plan.summary, why);
  const absl::flat_hash_set<RecordId> ended = plan.statuses.Ended();
  for (const auto& [id, row] : plan.statuses.returned) {
    if (ended.contains(id) && !plan.unchanged_records.contains(id))
      RETURN_IF_ERROR(UnappliedStatuses::AskAboutReturned(vault, id, row, plan.run.name()));
  }
  return plan.statuses.unapplied.OpenCases(vault, plan.run.name());
}

// The new values of a suspended birth may link further documents to its fraud.
absl::Status OpenCasesForCorrectedFraud(Vault& vault, const TablePlan& plan) {
  if (plan.summary.still_suspended == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(std::vector<RecordId> forged, SuspendedBy(vault, {Cause::kFraud}));
  std::erase_if(forged, [&](RecordId id) { return id < plan.rows.first_unseen; });
  return OpenCasesForFraud(vault, forged);
}

}  // namespace

absl::Status ApplyPlan(const PublishingOffice& office, const TableInput& table, TablePlan& plan) {
  Vault& vault = office.vault;
  PublishSummary& summary = plan.summary;
  const uint64_t keep_until_ms = KeepUntilMs(office.registrar, table.mapping.keep_years);
  summary.unchanged = plan.unchanged;
  AttestedRows attested;
  const auto attest = [&](const ApplyStep& step) -> absl::Status {
    ASSIGN_OR_RETURN(attested, AttestRows(office, table, plan, keep_until_ms, step));
    return plan.revoked_rows.Publish(table.mapping, plan.survey, [&](std::vector<HeldRecord> rows) {
      RETURN_IF_ERROR(
          step(ChangePlan{.to_attest = std::move(rows), .keep_until_ms = keep_until_ms}).status());
      return office.concurrent.LetOthersWork();
    });
  };
  ASSIGN_OR_RETURN(const bool is_reduced, KeepToApproval(vault, office.registrar.Now(), table, plan));
  RETURN_IF_ERROR(ChangeRecords(office, table, plan, IntentOfPlan(table, plan), attest));
  summary.applied = true;

  RETURN_IF_ERROR(plan.notes.Store(plan.run.name(), summary.publication));
  const absl::flat_hash_set<RecordId> ended = plan.statuses.Ended();
  const auto has_changed = [&](RecordId id) {
    return !plan.unchanged_records.contains(id) && (!is_reduced || ended.contains(id));
  };
  RETURN_IF_ERROR(plan.listed.Store(has_changed, /*is_refused=*/false));
  RETURN_IF_ERROR(FinishRun(vault, table, plan));
  RETURN_IF_ERROR(ReportStatuses(vault, plan));
  RETURN_IF_ERROR(OpenCasesForCorrectedFraud(vault, plan));
  plan.revoked_rows.Report(summary);
  TagWhatIsDue(vault, office.registrar);
  if (!table.options.out.empty()) {
    RETURN_IF_ERROR(office.registrar.WithoutKey([&] {
      return WriteCredentialFolder(office.registrar.profile(), vault, attested.ids, table.options.out);
    }));
  }
  RETURN_IF_ERROR(RefuseWaitingRows(table.options, table.mapping, attested.waiting, plan.survey, summary));
  RETURN_IF_ERROR(CloseColumnQuestions(vault, table.mapping, plan.survey));
  return ReviewRetentionWarning(vault, table.mapping, summary);
}

// If the table may be misread, a missing approval is not its main fault, and does not change the job's result.
absl::Status ApplyEndings(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
                          bool is_confirmed) {
  absl::Status applied;
  if (is_confirmed) applied = ChangeRecords(office, table, plan, IntentOfEndings(plan), nullptr);
  if (plan.OnlyDiffers() || ReasonOf(applied) != "approval_needed") RETURN_IF_ERROR(applied);
  const bool is_applied = is_confirmed && applied.ok();

  if (plan.OnlyDiffers() && (is_confirmed || plan.survey.waits_for_clerk))
    RETURN_IF_ERROR(plan.notes.Store(plan.run.name(), plan.summary.publication));
  const bool is_finished = plan.statuses.changes.empty() || is_applied;
  if (!is_applied) plan.statuses.Drop([](const PlannedStatus&) { return true; }, std::nullopt);
  const absl::flat_hash_set<RecordId> ended = plan.statuses.Ended();
  const auto has_changed = [&](RecordId id) {
    return !plan.unchanged_records.contains(id) && ended.contains(id);
  };
  RETURN_IF_ERROR(plan.listed.Store(has_changed, /*is_refused=*/true));
  if (is_finished) RETURN_IF_ERROR(FinishRun(office.vault, table, plan));
  return ReportStatuses(office.vault, plan, std::string(applied.message()));
}

// A held table is no run, so its suspensions belong to no publication. A missing approval is not its main news.
absl::Status HoldPlan(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
                      bool is_confirmed) {
  PublishSummary& summary = plan.summary;
  summary.held = true;
  summary.corrected = summary.still_suspended = 0;
  summary.twice.clear();
  RETURN_IF_ERROR(DeclareSource(office.vault, table.mapping));
  RETURN_IF_ERROR(HoldRows(office.vault, table, plan));
  RETURN_IF_ERROR(StoreDoubts(office.vault, table, plan));
  absl::Status suspended;
  if (is_confirmed && !plan.statuses.changes.empty()) {
    suspended = Executor(office.registrar).ApplyInSteps(IntentOfEndings(plan), [&](const ApplyStep& step) {
      return ApplyStatuses(office.vault, plan.statuses, Act::kSuspend, step, nullptr);
    });
  }
  if (!is_confirmed || !suspended.ok()) StatusChanges().Report(summary);
  if (ReasonOf(suspended) == "approval_needed") {
    summary.sums.push_back({"", "statuses_not_applied", std::string(suspended.message())});
    suspended = absl::OkStatus();
  }
  RETURN_IF_ERROR(FinishRun(office.vault, table, plan));
  return suspended;
}

}  // namespace symbolon::office
