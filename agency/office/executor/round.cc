#include "office/executor/round.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "api/refusal.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/audit/last_export.h"
#include "client/governance/renew_key.h"
#include "client/nodes/patience.h"
#include "client/nodes/status_change.h"
#include "client/profile/ownership.h"
#include "office/rules/guarantees.h"
#include "office/rules/hold.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/cases/cases.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/filings.h"
#include "office/vault/recovery/fallback.h"
#include "office/vault/recovery/fraud_marks.h"
#include "office/vault/staff/keyed_acts.h"
#include "office/vault/writing/ended_records.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {
namespace {

// The records of a batch are erased together, so some are kept a little longer.
constexpr uint64_t kKeptAlikeMs = 3'600'000;

// Leaves the changes in the plan that the ledger has, whoever has sent them.
absl::Status KeepThoseOnLedger(Registrar& registrar, Vault& vault, TransactionPlan& plan) {
  std::vector<uint64_t> numbers;
  numbers.reserve(plan.changes.size());
  for (const ledger::StatusChange& change : plan.changes) numbers.push_back(change.attestation_number);
  ASSIGN_OR_RETURN(const auto now,
                   registrar.client().GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, nullptr));
  StatusDecisions& own = plan.statuses;
  for (size_t i = 0; i < numbers.size(); ++i) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id,
                     vault.records().ByAttestation(AttestationNumber(numbers[i])));
    if (!id || now[i] == static_cast<api::AttestationStatus>(plan.changes[i].status)) continue;
    std::erase(own.to_revoke, *id);
    const auto is_missing = [&](const CauseChange& change) { return change.id == id; };
    std::erase_if(own.to_suspend, is_missing);
    std::erase_if(own.to_reinstate, is_missing);
  }
  return absl::OkStatus();
}

bool IsAdmitted(const Plan& plan, const Source& source) {
  const auto may_lift = [&](const StatusDecisions& statuses) {
    return std::ranges::all_of(statuses.to_reinstate, [&](const Lifting& one) {
      return one.admitted && LiftableCauses(one.causes, {source}) == one.causes;
    });
  };
  const auto may_attest = [](const HeldRecord& held) {
    return held.admitted || held.standing == Standing::kToRevoke;
  };
  if (const auto* const transaction = std::get_if<TransactionPlan>(&plan))
    return may_lift(transaction->statuses);
  const auto* const change = std::get_if<ChangePlan>(&plan);
  return change == nullptr ||
         (may_lift(change->statuses) && std::ranges::all_of(change->to_attest, may_attest) &&
          std::ranges::all_of(change->ready, [&](const ReadyRecord& one) { return may_attest(*one.held); }));
}

// This looks at the plan itself, because an intent may name fewer records than its plan changes.
absl::Status CheckJurisdiction(Vault& vault, const Intent& intent, const Plan& plan) {
  const Actor& actor = vault.log().actor();
  if (actor.office == kWholeAgency) return absl::OkStatus();
  const auto* const change = std::get_if<ChangePlan>(&plan);
  const auto* const transaction = std::get_if<TransactionPlan>(&plan);
  const bool has_only_stored_records =
      change != nullptr ? !change->format0
                        : transaction != nullptr && transaction->changes.size() <= intent.records.count();
  if (!has_only_stored_records) return CheckIsStateWide(actor);
  const StatusDecisions& statuses = change != nullptr ? change->statuses : transaction->statuses;
  for (const CauseChange& one : statuses.to_suspend) RETURN_IF_ERROR(vault.records().CheckMayChange(one.id));
  for (const Lifting& one : statuses.to_reinstate) RETURN_IF_ERROR(vault.records().CheckMayChange(one.id));
  for (const RecordId id : statuses.to_revoke) RETURN_IF_ERROR(vault.records().CheckMayChange(id));
  if (change == nullptr) return absl::OkStatus();
  const bool registers =
      !change->ready.empty() || !change->rows_to_end.empty() ||
      std::ranges::any_of(change->to_attest, [](const HeldRecord& held) { return !held.replaces; });
  if (registers) RETURN_IF_ERROR(Filings(vault).CheckIsOpen(actor.office));
  for (const RecordId id : change->to_erase) RETURN_IF_ERROR(vault.records().CheckMayChange(id));
  for (const HeldRecord& held : change->to_attest) {
    if (held.replaces) RETURN_IF_ERROR(vault.records().CheckMayChange(*held.replaces));
  }
  for (const ReadyRecord& ready : change->ready) {
    if (ready.held->replaces) RETURN_IF_ERROR(vault.records().CheckMayChange(*ready.held->replaces));
  }
  return absl::OkStatus();
}

// Admission sees only the restricted births that the vault has already.
void ProtectCopiesInBatch(std::vector<ReadyRecord>& batch) {
  std::vector<std::pair<NamedPerson, OfficeId>> restricted;
  for (const ReadyRecord& one : batch) {
    if (one.held->is_restricted) restricted.emplace_back(SubjectsOf(one.held->record)[0], *one.held->office);
  }
  if (restricted.empty()) return;
  for (ReadyRecord& one : batch) {
    const NamedPerson person = SubjectsOf(one.held->record)[0];
    for (const auto& [child, office] : restricted) {
      if (one.held->replaces || !AreBirthsWithOneNumber(child, person)) continue;
      const bool is_own = office == one.held->office && !one.held->author->actor.is_visiting;
      (is_own ? one.held->is_restricted : one.held->withholds_tags) = true;
    }
  }
}

// Verifiers take only an office's own newer attestation as the end of its revocation, and a merged office signs no more.
absl::Status WarnOfLastingDispute(Registrar& registrar, Vault& vault, const HeldRecord& next) {
  const auto has_attested = [&](const MergedVault& one) {
    return !one.is_of_predecessor && one.Has(*next.replaces);
  };
  if (!next.replaces || !IsDocument(*next.record.type) || std::ranges::none_of(vault.merged(), has_attested))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const Version old, vault.records().Get(*next.replaces));
  if (old.standing == Standing::kEnded && old.attestation)
    registrar.profile().note(fmt::format(
        "warning: the revoked attestation {} comes from an office that was merged since. The document's new "
        "code is valid, but a look-up by its MRZ says that two offices disagree. Only a new document ends "
        "that",
        *old.attestation));
  return absl::OkStatus();
}

}  // namespace

void Executor::Round::Add(const Intent& intent, Plan plan, absl::Status permitted, bool completes) {
  // Equal authors share one object, so that a batch gets one line of the log for each author.
  const Author& author = vault_.log().author();
  const auto same = std::ranges::find_if(entries_, [&](const Entry& one) { return *one.author == author; });
  entries_.push_back({same == entries_.end() ? std::make_shared<const Author>(author) : same->author});
  if (completes) entries_.back().request = author.request;
  absl::Status& status = entries_.back().status = std::move(permitted);
  if (status.ok()) status = CheckJurisdiction(vault_, intent, plan);
  if (status.ok() && !IsAdmitted(plan, author.source))
    status = absl::InternalError(
        "nothing was changed: this plan has not passed admission. Please report this error");
  if (status.ok()) status = std::visit([&](auto& kind) { return Store(intent, kind); }, plan);
}

// Causes are added before others are lifted, so that no kill leaves a record valid in between.
absl::Status Executor::Round::StoreStatuses(StatusDecisions& statuses) {
  auto& [to_suspend, to_reinstate, to_revoke, register_notes] = statuses;
  const bool is_fraud = vault_.log().why().ground == "fraud";
  std::vector<RecordId> traced = to_revoke, forged;
  for (const CauseChange& change : to_suspend) {
    traced.push_back(change.id);
    // A held table raises no suspicion.
    if (std::ranges::any_of(change.causes, &Cause::is_provisional) && change.causes.size() == 1) continue;
    // A survivor inherits this cause under another ground.
    if (is_fraud || HasCause(change.causes, Cause::kFraud)) forged.push_back(change.id);
  }
  Fallback(vault_).NoteTraces(traced).IgnoreError();
  RETURN_IF_ERROR(OpenCasesForFraud(vault_, forged));
  if (is_fraud) RETURN_IF_ERROR(OpenCasesForFraud(vault_, to_revoke));
  RETURN_IF_ERROR(NoteFraud(vault_, Act::kSuspend, forged));
  if (is_fraud) RETURN_IF_ERROR(NoteFraud(vault_, Act::kRevoke, to_revoke));
  std::vector<RecordId> cleared;
  for (const CauseChange& change : to_reinstate) {
    ASSIGN_OR_RETURN(const bool clears, LiftsLastPossibleFraud(vault_, change));
    if (clears) cleared.push_back(change.id);
  }
  for (const CauseChange& change : to_suspend) {
    RETURN_IF_ERROR(NoteLateDecisions(vault_, Act::kSuspend, {change.id}));
    if (HasCause(change.causes, Cause::kDeath)) RETURN_IF_ERROR(OpenCasesForDeath(vault_, change.id));
  }
  RETURN_IF_ERROR(NoteLateDecisions(vault_, Act::kRevoke, to_revoke));
  RETURN_IF_ERROR(writer_.ChangeCauses(Act::kSuspend, to_suspend));
  RETURN_IF_ERROR(writer_.ChangeCauses(Act::kReinstate, {to_reinstate.begin(), to_reinstate.end()}));
  RETURN_IF_ERROR(NoteFraud(vault_, Act::kReinstate, cleared));
  for (const RegisterNote& note : register_notes)
    RETURN_IF_ERROR(writer_.SetStandingInRegister(*note.type, note.number, InRegister::kValid));
  return writer_.SetStanding(to_revoke, Standing::kToRevoke);
}

absl::Status Executor::Round::StoreAllButVersions(ChangePlan& plan) {
  // The binding stops compiling when the plan gets another part, so none can be overlooked here.
  auto& [statuses, to_erase, rows_to_end, format0, to_attest, ready, keep_until_ms, initial_status, keyed] =
      plan;
  if (keyed) RETURN_IF_ERROR(KeyedActs(vault_).Add({&*keyed, 1}));
  RETURN_IF_ERROR(StoreStatuses(statuses));
  Fallback(vault_).NoteTraces(to_erase).IgnoreError();
  if (vault_.log().why().ground == "fraud") RETURN_IF_ERROR(OpenCasesForFraud(vault_, to_erase));
  RETURN_IF_ERROR(writer_.NoteErasures(to_erase));
  RETURN_IF_ERROR(writer_.Erase(to_erase));
  RETURN_IF_ERROR(writer_.BlockNumbers(rows_to_end));
  return format0 ? writer_.SetStatusInFormat0(*format0->type, format0->numbers, format0->status)
                 : absl::OkStatus();
}

// A plan with new versions is not stored before their batch is, so its approval lasts until then.
absl::Status Executor::Round::Store(const Intent& intent, ChangePlan& plan) {
  Entry& entry = entries_.back();
  std::vector<ReadyRecord>& ready = plan.ready;
  entry.attests = !plan.to_attest.empty() || !ready.empty();
  std::optional<Transaction> with_key;
  if (plan.keyed) {
    ASSIGN_OR_RETURN(Transaction begun, vault_.Begin());
    with_key.emplace(std::move(begun));
  }
  RETURN_IF_ERROR(
      StoreApproved(vault_, entry.attests ? 0 : entry.request, [&] { return StoreAllButVersions(plan); }));
  if (with_key) RETURN_IF_ERROR(with_key->Commit());
  entry.keyed = plan.keyed;
  must_flush_ = true;
  ends_validity_ |= EndsValidity(intent.act);
  entry.revoked = std::move(plan.statuses.to_revoke);
  for (HeldRecord& held : plan.to_attest) {
    ASSIGN_OR_RETURN(ready.emplace_back(), MakeReady(vault_, std::make_unique<HeldRecord>(std::move(held))));
  }
  std::vector<RecordId> replaced;
  for (ReadyRecord& one : ready) {
    if (one.held->replaces) replaced.push_back(*one.held->replaces);
    RETURN_IF_ERROR(WarnOfLastingDispute(registrar_, vault_, *one.held));
    if (one.held->replaces && !one.held->causes.empty())
      RETURN_IF_ERROR(writer_.ChangeCauses(Act::kSuspend, {{*one.held->replaces, one.held->causes}}));
    one.held->author = entry.author;
    if (!one.held->office) one.held->office = entry.author->actor.office;
    Batch& batch = batches_[{StoredNumberOf(*one.held->record.type), plan.keep_until_ms / kKeptAlikeMs,
                             plan.initial_status}];
    batch.keep_until_ms = std::max(batch.keep_until_ms, plan.keep_until_ms);
    batch.entries.insert(entries_.size() - 1);
    if (entry.request != 0) batch.requests.push_back(std::exchange(entry.request, 0));
    batch.records.reserve(ready.size());
    batch.records.push_back(std::move(one));
  }
  Fallback(vault_).NoteTraces(replaced).IgnoreError();
  return absl::OkStatus();
}

// Here the ledger comes first: a decision in the outbox would be sent later, even if this transaction is refused. The audit event
// and the due lists come before the ledger, so that no kill hides the change.
absl::Status Executor::Round::Store(const Intent& intent, TransactionPlan& plan) {
  const uint64_t request = entries_.back().request;
  if (plan.changes.empty()) return StoreApproved(vault_, request, absl::OkStatus);
  std::string detail = intent.CountsText();
  const std::optional<uint64_t> successor = plan.changes.front().successor;
  if (successor &&
      std::ranges::all_of(plan.changes, [&](const auto& one) { return one.successor == successor; }))
    detail += fmt::format("; successor {}", *successor);
  // Another server may have rotated the key.
  RETURN_IF_ERROR(FollowMembers(registrar_.client(), registrar_.trust()).status());
  RETURN_IF_ERROR(registrar_.LoadKey());
  RETURN_IF_ERROR(CheckHasRenewedKey(registrar_.profile(), registrar_.trust().registry()));
  RETURN_IF_ERROR(vault_.log().Note({Act::kSubmit, intent.records, detail}));
  for (const RecordId id : intent.records.First(SIZE_MAX)) RETURN_IF_ERROR(vault_.outbox().MarkListDue(id));
  ASSIGN_OR_RETURN(const bool announces, Fallback(vault_).BeginSubmitting());
  const auto sent =
      SubmitStatusChange(registrar_.profile(), registrar_.client(), registrar_.trust(), plan.changes);
  if (api::IsRejected(sent.status()) || ReasonOf(sent.status()).starts_with("token_"))
    RETURN_IF_ERROR(vault_.log().Note({Act::kWithdraw, intent.records}));
  if (!sent.ok() && !KeepThoseOnLedger(registrar_, vault_, plan).ok()) return sent.status();
  // Without a definite answer, the approval stays for another attempt.
  const bool is_answered = sent.ok() || api::IsRejected(sent.status());
  RETURN_IF_ERROR(
      FinishApproved(vault_, is_answered ? request : 0, [&] { return StoreStatuses(plan.statuses); }));
  if (sent.ok()) RETURN_IF_ERROR(vault_.network().CountTransaction());
  if (sent.ok() && announces) RETURN_IF_ERROR(Fallback(vault_).EndSubmitting());
  RETURN_IF_ERROR(registrar_.FlushOutbox());
  if (sent.ok()) entries_.back().applied.transaction = *sent;
  if (plan.statuses.to_suspend.empty()) return sent.status();
  return Annotate(sent.status(), "the vault has added this cause to the records that are suspended");
}

absl::Status Executor::Round::Store(const Intent&, const RevokeLostPlan& plan) {
  RETURN_IF_ERROR(registrar_.RevokeLost(plan.lost));
  RETURN_IF_ERROR(FinishApproved(vault_, entries_.back().request, absl::OkStatus));
  return registrar_.FlushOutbox();
}

absl::Status Executor::Round::Store(const Intent&, const ReleaseHoldPlan& plan) {
  return StoreApproved(vault_, entries_.back().request,
                       [&] { return writer_.ReleaseHold(plan.entry_index); });
}

absl::Status Executor::Round::Store(const Intent&, const BeginMovePlan& plan) {
  return registrar_.BeginMove(*plan.predecessor);
}

absl::Status Executor::Round::Store(const Intent&, const EndMovePlan&) {
  // A move that has ended cannot be repeated, so nothing else would end its request.
  return FinishApproved(vault_, vault_.log().author().request, [&] { return writer_.EndMove(); });
}

absl::StatusOr<PublishedBatch> Executor::Round::Attest(Batch& batch, InitialStatus status) {
  std::optional<Cause> cause;
  if (status == InitialStatus::kSuspended) cause = Cause{Cause::kUnknown};
  if (status == InitialStatus::kSuspendedByOpenCrvs) cause = Cause{Cause::kOpenCrvs};
  if (status == InitialStatus::kSuspendedByTable) cause = vault_.log().author().TableCause();
  ProtectCopiesInBatch(batch.records);
  ASSIGN_OR_RETURN(
      const PublishedBatch published,
      registrar_.AttestReady(std::move(batch.records), batch.keep_until_ms, cause, batch.requests));
  RETURN_IF_ERROR(WithReasonUnsent(AsUnsent(registrar_.FlushOutbox(), "a change of status")));
  return published;
}

// Only a node can tell that the vault is this office's, and nothing is signed before one has. A batch that still waits
// is left to the next FinishPending, which gives it a new number if need be.
absl::Status Executor::Round::Flush() {
  const ledger::Agency* const agency = registrar_.trust().registry().FindAgency(registrar_.profile().agency);
  if (ends_validity_ && !registrar_.vault_is_ours_ && agency != nullptr && HasOffices(*agency)) {
    Patience patience(registrar_.options_.retry_for_ms);
    absl::Status is_ours = registrar_.CheckVaultIsOurs();
    if (IsAway(is_ours))
      registrar_.options_.note(fmt::format("not yet: {}; trying again", std::string(is_ours.message())));
    while (IsAway(is_ours) && patience.Wait()) is_ours = registrar_.CheckVaultIsOurs();
    RETURN_IF_ERROR(is_ours);
  }
  return registrar_.FlushOutbox();
}

std::vector<Executor::Round::Entry> Executor::Round::Send() && {
  if (!must_flush_) return std::move(entries_);
  const OfficeLog::As as_last(vault_.log(), *entries_.back().author);
  const absl::Status flushed = Flush();
  if (!flushed.ok()) {
    for (Entry& entry : entries_) {
      const OfficeLog::As as(vault_.log(), *entry.author);
      // The network does not let this office in, and may never do so again: nothing was revoked.
      if (absl::IsPermissionDenied(flushed) && !entry.revoked.empty()) {
        if (entry.keyed) entry.status.Update(KeyedActs(vault_).Remove(*entry.keyed));
        entry.status.Update(writer_.SetStanding(entry.revoked, Standing::kValid));
      }
      // New versions are stored only after this.
      entry.status.Update(entry.attests ? flushed
                                        : WithReasonUnsent(AsUnsent(flushed, "a change of status")));
    }
    return std::move(entries_);
  }
  for (auto& [kind, batch] : batches_) {
    const absl::StatusOr<PublishedBatch> attested = Attest(batch, std::get<InitialStatus>(kind));
    for (const size_t i : batch.entries) {
      entries_[i].status.Update(attested.status());
      if (attested.ok()) entries_[i].applied.batch = *attested;
    }
  }
  return std::move(entries_);
}

}  // namespace symbolon::office
