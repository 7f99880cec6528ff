#include "office/answers/answer_case.h"

#include <algorithm>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/admission/known.h"
#include "office/answers/answer_doubt.h"
#include "office/answers/confirm_changes.h"
#include "office/answers/status_answers.h"
#include "office/executor/executor.h"
#include "office/publish/table_intent.h"
#include "office/vault/cases/cases.h"
#include "office/vault/sources/event_queue.h"
#include "office/vault/sources/row_sources.h"

namespace symbolon::office {
namespace {

absl::Status CaseChanged(std::string_view what_now) {
  return WithReason(absl::FailedPreconditionError(
                        "nothing was published: the vault has changed since this case was opened. " +
                        std::string(what_now)),
                    "case_changed");
}

// A case is answered in the name of its office, and of the source of its row.
absl::StatusOr<Author> AuthorOfAnswer(Vault& vault, const Case& one) {
  Author author = AuthorFrom(vault, {});
  author.actor.office = one.office;
  if (!one.row || one.source.empty()) return author;
  const OfficeLog::As as(vault.log(), author);
  ASSIGN_OR_RETURN(const KnownSources known, KnownSourcesOf(vault, *one.row->record.type));
  author.source = SourceNamed(one.source, known);
  author.source.unmapped = one.unmapped;
  return author;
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
  const auto others = std::ranges::count_if(
      one.objections, [](const Objection& objection) { return objection.kind != Objection::kDoubtfulValue; });
  if ((one.reason != kConflict && one.reason != kDoubtfulValue) || others > (one.reason == kConflict ? 1 : 0))
    intent.counts[Act::kReinstate] = 1;
  intent.is_restricted |= next.is_restricted;
  intent.shown.push_back(std::string(kOverrideLine) + one.evidence);
  return intent;
}

bool WasShownInCase(const Objection& now, const Case& one) {
  return std::ranges::any_of(one.objections,
                             [&](const Objection& shown) { return RepeatsObjection(now, shown); });
}

absl::StatusOr<Comparison> CompareCase(Vault& vault, const Case& one, RowStatus status, HeldRecord& row) {
  ASSIGN_OR_RETURN(Comparison found, CompareWithVault(vault, row.record, row.number, status));
  // OpenCRVS may have corrected it beyond recognition, or the row may correct the optional data of a visa.
  bool is_of_record = found.known == Known::kOtherPerson && found.newest == one.record;
  if (found.known == Known::kNew && one.record != kNoRecord) {
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, one.record));
    is_of_record = stored.held && stored.version.standing == Standing::kValid &&
                   IsOfOtherSeries(*stored.held, row.record);
  }
  if (is_of_record) RETURN_IF_ERROR(CompareWithRecord(vault, one.record, row.record, found));
  return found.is_erased && found.may_be_another && !one.may_return ? DoubtOfErased() : std::move(found);
}

absl::StatusOr<AttestationNumber> PublishCase(Registrar& registrar, Vault& vault, const Case& one) {
  HeldRecord next = RowOfCase(one);
  RowPolicy policy{one.record != kNoRecord, one.may_return, ledger::Status::kValid,
                   one.is_suspended ? RowStatus::kSuspended : RowStatus::kValid};
  ASSIGN_OR_RETURN(const Comparison found, CompareCase(vault, one, *policy.status, next));
  // A published record has followed its source's statuses since, so the row's old one must not return.
  const bool is_suspended = one.is_suspended && !found.before;
  if (!is_suspended) policy.status = RowStatus::kValid;
  if (found.merge.is_inconsistent)
    return WithReason(
        absl::FailedPreconditionError(
            "nothing was published: the row contradicts attributes that its table lacks, such as the "
            "MRZ. If it is right, change them together with `symbolon records correct`"),
        kNeedsDecision);
  ASSIGN_OR_RETURN(const Admission admission, Admitter(vault).Judge(next.record, next.number, found, policy));
  if (!admission.attests() || found.newest.value_or(kNoRecord) != one.record)
    return CaseChanged("Give the record again");
  if (!std::ranges::all_of(admission.objections,
                           [&](const Objection& now) { return WasShownInCase(now, one); })) {
    Case anew = CaseOfRow(RowOfCase(one), found, admission, policy, vault.log().author());
    anew.origin = one.origin;
    anew.ground = one.ground;
    anew.keep_years = one.keep_years;
    RETURN_IF_ERROR(Cases(vault).Open(anew));
    return CaseChanged("A new case has the present objections: symbolon records cases");
  }
  CompleteVersion(found, admission, next);
  const bool has_objections = !next.overrides.empty();
  std::ranges::copy_if(one.objections, std::back_inserter(next.overrides), [&](const Objection& shown) {
    return !has_objections || shown.kind == Objection::kDoubtfulValue;
  });
  // The cause keeps the ground of its table, and does not get that of the answer.
  if (is_suspended) next.causes.insert(Cause::OfTable(one.source, one.ground));
  const Intent intent = IntentOfCase(one, found, next);
  ChangePlan plan{.keep_until_ms = KeepUntilMs(registrar, one.keep_years),
                  .initial_status = is_suspended ? InitialStatus::kSuspendedByTable : InitialStatus::kValid};
  plan.to_attest.push_back(std::move(next));
  ASSIGN_OR_RETURN(const Applied applied, Executor(registrar).Apply({intent, std::move(plan)}));
  return applied.batch.first_attestation;
}

// Somebody may have changed the record since the case was opened. The answer still covers what the case has named.
std::set<uint8_t> SlotsInConflict(const Case& one, const identity::Record& kept, std::set<uint8_t> now) {
  for (const Objection& objection : one.objections) {
    if (objection.kind != Objection::kConflict && objection.kind != Objection::kDoubtfulValue) continue;
    for (const identity::Slot& slot : kept.type->slots) {
      if (std::ranges::count(objection.evidence.attributes, slot.name) > 0 &&
          kept.values[slot.number] != one.row->record.values[slot.number])
        now.insert(slot.number);
    }
  }
  if (!now.empty() || one.reason != kDoubtfulValue) return now;
  // A doubt may name an attribute that stays, as when a new date of death makes an age unlikely.
  for (const identity::Slot& slot : kept.type->slots) {
    const bool is_stated =
        slot.presence != identity::Presence::kDerived && one.row->record.values[slot.number];
    if (is_stated && kept.values[slot.number] != one.row->record.values[slot.number]) now.insert(slot.number);
  }
  return now;
}

// What only the source has changed must still count as changed at its next run. A revoked record may return, so it keeps
// the refusal too.
absl::Status KeepRecordOfCase(Vault& vault, const Case& one) {
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, one.record));
  if (!stored.held) return absl::OkStatus();
  identity::Record row = one.row->record;
  Comparison found;
  RETURN_IF_ERROR(CompareWithRecord(vault, one.record, row, found));
  const identity::Record& kept = stored.held->record;
  const RowMerge& merge = found.merge;
  const std::set<uint8_t> conflicts = SlotsInConflict(one, kept, merge.conflicts);
  LastRowPlan plan{.id = one.record, .source = one.source, .behind = merge.behind};
  if (stored.held->by_hand) plan.row = merge.row;
  for (const auto& [slot, hash] : merge.row) {
    if (row.values[slot] != kept.values[slot] && !conflicts.contains(slot))
      (*plan.row)[slot] = HashOfValue(kept, slot);
  }
  for (const uint8_t slot : conflicts) {
    const Digest refused = HashOfValue(one.row->record, slot);
    plan.behind[IdOfSource(one.source)][slot] = refused;
    plan.refused.push_back({slot, MarkOfValue(refused), MarkOfValue(HashOfValue(kept, slot)), IdOfClerk()});
  }
  return Executor::ApplyLocal(vault, plan);
}

// The connector carries the answer out when it reads the held events again.
absl::Status AnswerUnknownAction(Vault& vault, const Case& one, Case::State answer) {
  ASSIGN_OR_RETURN(const std::unique_ptr<EventQueue> queue, EventQueue::Open(vault));
  RETURN_IF_ERROR(Cases(vault).Close(one, answer));
  return queue->RetryProblems();
}

// Returns nothing if the answer only closes its case, or is about a held row.
std::optional<absl::Status> AnswerAboutSource(Registrar& registrar, Vault& vault, const Case& one,
                                              const ClerksAnswer& answer) {
  const bool accepts = answer.state == Case::kAccepted;
  if (one.reason == kCaseReplacedDocuments)
    return AnswerReplacedDocuments(registrar, vault, one, answer.state);
  if (one.reason == kCaseReturnedRow && accepts) return LiftReturnedRow(registrar, vault, one, answer.days);
  if (one.reason == kCaseUnknownAction) return AnswerUnknownAction(vault, one, answer.state);
  if (one.reason == kCaseDoubt)
    return AnswerDoubt(vault, one,
                       answer.means_none ? DoubtAnswer::kNone
                       : accepts         ? DoubtAnswer::kReal
                                         : DoubtAnswer::kLeaveOut);
  if (one.reason != kCasePastLimit) return std::nullopt;
  if (answer.kept_attribute) return KeepPublishedValues(vault, one, *answer.kept_attribute);
  return accepts ? ConfirmChanges(registrar, vault, one) : DiscardChanges(registrar, vault, one);
}

}  // namespace

absl::StatusOr<identity::Record> ValuesIfAccepted(Vault& vault, const Case& one) {
  identity::Record row = one.row->record;
  if (one.record == kNoRecord || absl::IsNotFound(vault.records().Record(one.record).status())) return row;
  ASSIGN_OR_RETURN(Author author, AuthorOfAnswer(vault, one));
  const OfficeLog::As as(vault.log(), std::move(author));
  Comparison found;
  RETURN_IF_ERROR(CompareWithRecord(vault, one.record, row, found));
  return row;
}

absl::StatusOr<std::optional<AttestationNumber>> AnswerCase(Registrar& registrar, Vault& vault, uint64_t id,
                                                            const ClerksAnswer& given) {
  const Case::State answer = given.state;
  ASSIGN_OR_RETURN(const Case one, Cases(vault).Get(id));
  if (answer == Case::kAccepted && one.reason == kCaseUnknownNumber)
    return absl::InvalidArgumentError(
        "nothing was changed: this row cannot be published. Answer acknowledge");
  if (answer == Case::kAccepted && !CanAccept(one))
    return absl::InvalidArgumentError(
        "this case offers no row: suspend or revoke its record, or give the answer that it lists");
  constexpr uint64_t kMostDays = 366;
  if ((one.reason == kCaseReturnedRow && answer == Case::kAccepted) != (given.days > 0) ||
      given.days > kMostDays)
    return absl::InvalidArgumentError(
        "nothing was changed: the answer lift needs --days, from 1 to 366, within which the source sends all "
        "parts of its "
        "list. No other answer has it");
  ASSIGN_OR_RETURN(Author author, AuthorOfAnswer(vault, one));
  const OfficeLog::As as(vault.log(), std::move(author));
  std::optional<AttestationNumber> attested;
  if (const std::optional<absl::Status> answered = AnswerAboutSource(registrar, vault, one, given)) {
    RETURN_IF_ERROR(*answered);
    return attested;
  }
  if (one.row && answer == Case::kAccepted) {
    ASSIGN_OR_RETURN(attested, PublishCase(registrar, vault, one));
  }
  // A closed case cannot be answered again, so all that its answer stores needs the same commit.
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  RETURN_IF_ERROR(Cases(vault).Close(one, answer));
  if (answer == Case::kDismissed && IsAboutSomeValues(one) && one.record != kNoRecord)
    RETURN_IF_ERROR(KeepRecordOfCase(vault, one));
  RETURN_IF_ERROR(transaction.Commit());
  return attested;
}

}  // namespace symbolon::office
