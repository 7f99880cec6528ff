#include "office/publish/answer_case.h"

#include <algorithm>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/admission/expired.h"
#include "office/admission/known.h"
#include "office/executor/executor.h"
#include "office/publish/table_intent.h"
#include "office/vault/staff/cases.h"

namespace symbolon::office {
namespace {

absl::Status CaseChanged(std::string_view what_now) {
  return WithReason(absl::FailedPreconditionError(
                        "nothing was published: the vault has changed since this case was opened. " +
                        std::string(what_now)),
                    "case_changed");
}

HeldRecord RowOfCase(const Case& one) {
  return {.number = one.row->number,
          .record = one.row->record,
          .written = one.row->written,
          .is_restricted = one.row->is_restricted};
}

Intent IntentOfCase(const Case& one, const Comparison& found, const HeldRecord& next) {
  TableIntent table;
  if (found.before) table.AddCorrection(*found.newest, *found.before, next.record);
  if (!found.before) table.AddNew(next.record, next.AsRegistered());
  Intent intent = table.Finish({}, 0, one.keep_years);
  if (one.reason != kConflict || one.evidence.find("; ") != std::string::npos)
    intent.counts[Act::kReinstate] = 1;
  intent.is_restricted |= next.is_restricted;
  intent.shown.push_back(std::string(kOverrideLine) + one.evidence);
  return intent;
}

// A row that the same table has ended is a record of the vault by now.
bool WasShownInCase(const Objection& objection, const Case& one) {
  const auto has = [&](const std::string& text) { return one.evidence.find(text) != std::string::npos; };
  return has(objection.Text()) || (objection.reason == "repeats_ended" && has("repeats_row"));
}

absl::StatusOr<AttestationNumber> PublishCase(Registrar& registrar, Vault& vault, const Case& one) {
  HeldRecord next = RowOfCase(one);
  const RowPolicy policy{one.record != kNoRecord, one.may_return, ledger::Status::kValid,
                         one.is_suspended ? RowStatus::kSuspended : RowStatus::kValid};
  ASSIGN_OR_RETURN(Comparison found, CompareWithVault(vault, next.record, next.number, policy.status));
  if (found.known == Known::kOtherPerson &&
      found.newest == one.record) {  // OpenCRVS has corrected it beyond recognition.
    ASSIGN_OR_RETURN(HeldRecord held, vault.records().Record(one.record));
    MergeWithRecord(std::move(held), one.source, next.record, found);
  }
  if (found.known == Known::kNew && one.record != kNoRecord) {
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault, one.record));
    // The row corrects the optional data of a visa.
    if (stored.held && stored.version.standing == Standing::kValid &&
        IsOfOtherSeries(*stored.held, next.record)) {
      found.newest = one.record;
      MergeWithRecord(*std::move(stored.held), one.source, next.record, found);
    }
  }
  if (found.is_erased && found.may_be_another && !one.may_return) found = DoubtOfErased();
  ASSIGN_OR_RETURN(const Admission admission, Admitter(vault).Judge(next.record, next.number, found, policy));
  ASSIGN_OR_RETURN(const bool supersedes, MatchesExpired(vault, found));
  if (!admission.attests() || found.newest.value_or(kNoRecord) != one.record)
    return CaseChanged("Dismiss it, and give the record again");
  if (!std::ranges::all_of(admission.objections,
                           [&](const Objection& now) { return WasShownInCase(now, one); })) {
    Case anew = CaseOfRow(RowOfCase(one), found, admission, policy);
    anew.origin = one.origin;
    anew.source = one.source;
    anew.keep_years = one.keep_years;
    RETURN_IF_ERROR(Cases(vault).Open(anew));
    return CaseChanged("A new case has the present objections: symbolon records cases");
  }
  CompleteVersion(found, admission, next);
  if (supersedes) next.replaces = found.newest;
  if (next.overrides.empty()) next.overrides = one.evidence;
  const Intent intent = IntentOfCase(one, found, next);
  ChangePlan plan{
      .keep_until_ms = KeepUntilMs(registrar, one.keep_years),
      .initial_status = one.is_suspended ? InitialStatus::kSuspendedByTable : InitialStatus::kValid};
  plan.to_attest.push_back(std::move(next));
  ASSIGN_OR_RETURN(const Applied applied, Executor(registrar).Apply({intent, std::move(plan)}));
  return applied.batch.first_attestation;
}

// What only the source has changed must still count as changed at its next run.
absl::Status KeepRecordOfCase(Vault& vault, const Case& one) {
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, one.record));
  if (!stored.held) return absl::OkStatus();
  identity::Record row = one.row->record;
  RowMerge merge = MergeRow(*stored.held, one.source, row);
  for (auto& [slot, hash] : merge.row) {
    if (row.values[slot] != stored.held->record.values[slot] && !merge.conflicts.contains(slot))
      hash = HashOfValue(stored.held->record, slot);
  }
  for (auto& [slot, hash] : merge.behind) hash = HashOfValue(one.row->record, slot);
  return Executor::ApplyLocal(
      vault, LastRowPlan{one.record, one.source,
                         stored.held->by_hand ? std::optional(merge.row) : std::nullopt, merge.behind});
}

}  // namespace

absl::StatusOr<std::optional<AttestationNumber>> AnswerCase(Registrar& registrar, Vault& vault, uint64_t id,
                                                            Case::State answer) {
  ASSIGN_OR_RETURN(const Case one, Cases(vault).Get(id));
  if (answer == Case::kAccepted && !CanAccept(one))
    return absl::InvalidArgumentError("this case has nothing to accept: change its record, or dismiss it");
  Author author = AuthorFrom(vault, one.source);
  author.actor.office = one.office;
  const OfficeLog::As as(vault.log(), std::move(author));
  std::optional<AttestationNumber> attested;
  if (one.row && answer == Case::kAccepted) {
    ASSIGN_OR_RETURN(attested, PublishCase(registrar, vault, one));
  } else if (one.reason == kConflict && one.record != kNoRecord) {
    RETURN_IF_ERROR(KeepRecordOfCase(vault, one));
  }
  RETURN_IF_ERROR(Cases(vault).Close(one, answer));
  return attested;
}

}  // namespace symbolon::office
