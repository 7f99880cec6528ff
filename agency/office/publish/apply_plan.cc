#include "office/publish/apply_plan.h"

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/publish/apply_statuses.h"
#include "office/publish/approve_plan.h"
#include "office/publish/column_questions.h"
#include "office/publish/credential_folder.h"
#include "office/publish/retention_warnings.h"
#include "office/tagging/tag_published.h"
#include "office/vault/cases/cases.h"
#include "office/vault/records/causes.h"

namespace symbolon::office {
namespace {

// Revokes and suspends before `attest` runs, and reinstates afterwards.
absl::Status ChangeRecords(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
                           const Intent& intent, const Steps& attest) {
  const auto steps = [&](const ApplyStep& step) -> absl::Status {
    RETURN_IF_ERROR(table.limit.Begin(plan.run.name()));
    RETURN_IF_ERROR(table.source.Note());
    RETURN_IF_ERROR(plan.listed.StoreUnconfirmed());
    for (const Act act : {Act::kRevoke, Act::kSuspend})
      RETURN_IF_ERROR(ApplyStatuses(office.vault, plan.statuses, act, step, office.concurrent));
    if (attest) RETURN_IF_ERROR(attest(step));
    return ApplyStatuses(office.vault, plan.statuses, Act::kReinstate, step, office.concurrent);
  };
  RETURN_IF_ERROR(Executor(office.registrar).ApplyInSteps(intent, [&](const ApplyStep& step) -> absl::Status {
    ASSIGN_OR_RETURN(plan.summary.publication, plan.run.CarryOut(office.registrar.Now(), step, steps));
    return absl::OkStatus();
  }));
  plan.statuses.WarnOfOtherCauses(table.source.source().name, table.source.Questions(""), plan.summary);
  return absl::OkStatus();
}

// `why` is a further sentence about the statuses that were not applied, or empty.
absl::Status ReportStatuses(Vault& vault, TablePlan& plan, const std::string& why = "") {
  plan.statuses.Report(plan.summary);
  plan.statuses.unapplied.Report(plan.summary, why);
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
  RETURN_IF_ERROR(plan.listed.Store([&](RecordId id) { return !is_reduced || ended.contains(id); },
                                    /*is_refused=*/false));
  RETURN_IF_ERROR(table.limit.Finish(plan.run.name(), summary));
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
  if (is_confirmed) applied = ChangeRecords(office, table, plan, IntentOfEndings(table, plan), nullptr);
  if (plan.OnlyDiffers() || ReasonOf(applied) != "approval_needed") RETURN_IF_ERROR(applied);
  const bool is_applied = is_confirmed && applied.ok();

  if (plan.OnlyDiffers() && (is_confirmed || plan.survey.waits_for_clerk))
    RETURN_IF_ERROR(plan.notes.Store(plan.run.name(), plan.summary.publication));
  if (plan.statuses.changes.empty() || is_applied)
    RETURN_IF_ERROR(table.limit.Finish(plan.run.name(), plan.summary));
  if (!is_applied) plan.statuses.Drop([](const PlannedStatus&) { return true; }, std::nullopt);
  const absl::flat_hash_set<RecordId> ended = plan.statuses.Ended();
  RETURN_IF_ERROR(plan.listed.Store([&](RecordId id) { return ended.contains(id); }, /*is_refused=*/true));
  return ReportStatuses(office.vault, plan, std::string(applied.message()));
}

}  // namespace symbolon::office
