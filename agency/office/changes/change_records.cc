#include "office/changes/change_records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/admission/admitter.h"
#include "office/admission/expired.h"
#include "office/admission/known.h"
#include "office/admission/other_visas.h"
#include "office/rules/admission_words.h"
#include "office/rules/correct.h"
#include "office/rules/hold.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/record_doubts.h"
#include "office/rules/recovery.h"
#include "office/rules/suspension.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/cases/cases.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/retention.h"
#include "office/vault/sources/survivors.h"
#include "office/vault/staff/keyed_acts.h"

namespace symbolon::office {
namespace {

bool BringsBack(const RecordChange& change) {
  return change.act == Act::kReissue && change.is_decided_valid;
}

// A change of status may join others that wait for the ledger. But it would miss a new version that is on its way.
absl::Status CheckNoOtherChangeWaits(Vault& vault, Act act, const Version& version) {
  if (version.standing == Standing::kValid) return absl::OkStatus();
  if (version.standing == Standing::kToRevoke && (act == Act::kRevoke || act == Act::kErase))
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordId id, vault.records().NewestVersionOf(version.id));
  ASSIGN_OR_RETURN(const Version newest, vault.records().Get(id));
  if (version.standing == Standing::kEnded && newest.attestation) return absl::OkStatus();
  return absl::UnavailableError(
      "nothing was changed, because an earlier change of this record waits for the ledger. Repeat this one "
      "when a node answers");
}

absl::StatusOr<ChangeState> ReadChangeState(Vault& vault, const RecordChange& change) {
  ChangeState state;
  const bool mends = BringsBack(change);
  for (const RecordId id : change.ids) {
    RETURN_IF_ERROR(vault.records().CheckMayChange(id));
    ASSIGN_OR_RETURN(state.named.emplace_back(), ReadStored(vault, id));
    const bool attests = change.act == Act::kReissue || change.act == Act::kCorrect;
    if (!attests) RETURN_IF_ERROR(CheckNoOtherChangeWaits(vault, change.act, state.named.back().version));
    if (change.act != Act::kReinstate &&
        !(attests && state.named.back().version.standing == Standing::kEnded))
      continue;
    ASSIGN_OR_RETURN(state.named.back(), ReadToMakeValid(vault, id));
    if (change.ground == "lost") RETURN_IF_ERROR(PeopleCheck(vault).RecallGrounds(state.named.back()));
  }
  if ((change.act != Act::kCorrect && !mends) || state.named.empty() || !state.named[0].held) return state;
  HeldRecord next{mends ? state.named[0].held->number : "", state.named[0].held->record};
  if (!SetAttributes(change.settings, next).ok()) return state;
  if (next.number.empty() && IsOfOtherSeries(next, state.named[0].held->record))
    next.number = state.named[0].held->number;
  if (next.number.empty()) return state;
  ASSIGN_OR_RETURN(state.with_new_number,
                   CandidatesFor(vault, next.record, next.number, {}, state.named[0].held->office));
  // A refusal may say that a hidden record's number is taken, but not by which attestation.
  for (auto& [other, is_close] : state.with_new_number) {
    if (other.held && !MaySee(vault.log().actor(), *other.held)) other.version.attestation.reset();
  }
  return state;
}

// A record that returns is judged as a new one, and a correction only by what is new about it.
absl::StatusOr<Admission> JudgeClerksVersion(Vault& vault, const RecordChange& change, Decided& decided) {
  const HeldRecord& next = decided.plan.to_attest[0];
  Comparison found{Known::kChanged, next.replaces, {}};
  if (BringsBack(change)) {
    ASSIGN_OR_RETURN(StoredVersion stored, ReadStored(vault, *next.replaces));
    found = {
        .newest = {}, .before = {}, .returning = std::make_shared<const StoredVersion>(std::move(stored))};
  }
  RowPolicy policy{.correct = true,
                   .checks_digits = false,
                   .entrance = RowPolicy::kForm,
                   .accepted_doubts = change.accepted_doubts};
  if (change.is_decided_valid) policy.decision = ledger::Status::kValid;
  ASSIGN_OR_RETURN(RecordFacts facts, Admitter(vault).Gather(next.record, next.number, found));
  facts.is_reissued = BringsBack(change);
  if (facts.is_reissued) {
    ASSIGN_OR_RETURN(facts.revocation, PeopleCheck(vault).EvidenceOf(*next.replaces));
  }
  std::vector<Refusal> doubts;
  for (const identity::Finding& warning : decided.outcome.warnings) {
    if (IsDoubt(warning.reason)) doubts.push_back(DoubtOfFinding(warning));
  }
  Admission admission = Admit(next.record, doubts, found, std::move(facts), policy);
  decided.outcome.of_admission = admission.warnings;
  return admission;
}

absl::Status AdmitClerksVersion(Vault& vault, const RecordChange& change, Decided& decided) {
  ASSIGN_OR_RETURN(const Admission admission, JudgeClerksVersion(vault, change, decided));
  if (admission.reason == kDoubtfulValue) return ErrorOfDoubts(admission.doubts);
  if (admission.waits())
    return WithReason(absl::FailedPreconditionError(ExplainWaiting(admission)), kNeedsDecision);
  for (const Objection& one : admission.objections) {
    if (one.kind != Objection::kRevoked) decided.outcome.of_admission.push_back(OverrideWarning(one));
  }
  MarkAdmitted(admission, decided.plan.to_attest[0]);
  if (!admission.objections.empty()) decided.intent.counts[Act::kReinstate] = 1;
  if (!change.was_requested) ShowOverrides(admission, decided.intent);
  return absl::OkStatus();
}

// The document's case comes back when it is valid again, but the clerk should know before.
absl::Status WarnOfFraud(Vault& vault, RecordId id, ChangeOutcome& outcome) {
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, id));
  if (!stored.held || !IsDocument(*stored.held->record.type)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordFacts facts, PeopleCheck(vault).Of(stored.held->record, {}));
  if (facts.fraud) outcome.of_admission.push_back(OverrideWarning({Objection::kRestsOnFraud, *facts.fraud}));
  return absl::OkStatus();
}

// What survivors take over from their duplicates.
struct Inheritance {
  StatusDecisions statuses{};
  std::vector<RecordId> to_restrict{};
  std::map<RecordId, RecordId> to_keep{};  // the survivor of each duplicate
};

absl::Status CheckKeepsDissolution(const StoredVersion& duplicate, const StoredVersion& survivor) {
  if (!LosesDissolution(duplicate.held->record, survivor.held->record)) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(
          "the duplicate says that the marriage was dissolved, and the survivor does not. Keep the other "
          "one, or first make dissolution_date and dissolution_kind agree with `symbolon records correct`"),
      "bad_survivor");
}

absl::Status AddInheritance(Vault& vault, const StoredVersion& duplicate, AttestationNumber successor,
                            Inheritance& all) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.records().ByAttestation(successor));
  if (!id) return absl::OkStatus();
  ASSIGN_OR_RETURN(const StoredVersion survivor, ReadStored(vault, *id));
  if (!CheckSurvivor(duplicate, survivor).ok()) return absl::OkStatus();
  RETURN_IF_ERROR(CheckKeepsDissolution(duplicate, survivor));
  const Causes causes = CausesForSurvivor(duplicate, survivor);
  absl::Status allowed = vault.records().CheckMayChange(*id);
  const bool is_of_others = ReasonOf(allowed) == kReasonOtherOffice;
  if (allowed.ok() || !IsRestricted(*duplicate.held)) all.to_keep[duplicate.version.id] = *id;
  // Restricting another office's record would tell that office of the hidden duplicate.
  if (duplicate.held->is_restricted && !IsRestricted(*survivor.held) && !is_of_others)
    all.to_restrict.push_back(*id);
  if (causes.empty()) return absl::OkStatus();
  all.statuses.to_suspend.push_back({*id, causes});
  if (!is_of_others) return allowed;
  return Annotate(allowed, "the survivor must be suspended like its duplicate: ask an office above both");
}

// The survivor comes first, so that no kill leaves a revoked duplicate whose decisions are lost.
absl::StatusOr<Applied> ApplyWithInheritance(Registrar& registrar, Vault& vault, IntendedPlan decided,
                                             const Inheritance& inherited) {
  for (const CauseChange& change : inherited.statuses.to_suspend) {
    ++decided.intent.counts[Act::kSuspend];
    decided.intent.shown.push_back("the survivor will be suspended for: " + CausesText(change.causes));
  }
  const auto bequeath = [&](const ApplyStep& step) -> absl::Status {
    for (const RecordId id : inherited.to_restrict) RETURN_IF_ERROR(RestrictRecord(vault, id, true));
    for (const auto& [duplicate, survivor] : inherited.to_keep) {
      RETURN_IF_ERROR(Retention(vault).PassDate(duplicate, survivor));
      RETURN_IF_ERROR(StoreSurvivorLink(vault, {duplicate, survivor}));
    }
    return step(ChangePlan{inherited.statuses}).status();
  };
  return Executor(registrar).Apply(std::move(decided), bequeath);
}

// The ledger takes no second revocation, so only the vault learns of the survivor of a record that is revoked already.
absl::Status EndRevokedDuplicate(Registrar& registrar, Vault& vault, RecordId id,
                                 AttestationNumber survivor) {
  ASSIGN_OR_RETURN(StoredVersion duplicate, ReadStored(vault, id));
  RETURN_IF_ERROR(PeopleCheck(vault).RecallGrounds(duplicate));
  Inheritance inherited;
  RETURN_IF_ERROR(AddInheritance(vault, duplicate, survivor, inherited));
  ASSIGN_OR_RETURN(
      Decided decided,
      RecordMutation({.act = Act::kRevoke, .ids = {duplicate.version.id}}).Prepare(registrar, vault));
  decided.intent.is_whole = false;  // An approver could not repeat it from the request alone.
  decided.intent.shown.push_back(fmt::format("survivor: attestation {}", survivor));
  return ApplyWithInheritance(registrar, vault, {decided.intent, std::move(decided.plan)}, inherited)
      .status();
}

// Fraud in a birth concerns its holder's documents, so it is a new decision also after a clerk's own revocation.
absl::Status AllowLateFraud(Registrar& registrar, Vault& vault, std::string_view ground,
                            StoredVersion& birth) {
  if (birth.version.undecided && ground.empty())
    registrar.profile().note(
        "warning: the restore may have lost why this birth was revoked. If it was for fraud, revoke it with "
        "--ground fraud, so that its holder's documents come before a clerk");
  ASSIGN_OR_RETURN(const bool is_new, birth.ending == Ending::kByClerk
                                          ? AddsFraudToBirth(vault, birth.version.id, ground)
                                          : false);
  if (is_new) birth.ending = Ending::kUnknown;
  return absl::OkStatus();
}

void WarnOfLostValues(Registrar& registrar, const HeldRecord& duplicate, const identity::Record& survivor) {
  std::vector<std::string_view> names;
  for (const identity::Slot& slot : duplicate.record.type->slots) {
    const std::optional<Bytes>& value = duplicate.record.values[slot.number];
    const bool is_decided = (value && slot.name.starts_with("dissolution_")) ||
                            (duplicate.by_hand && duplicate.by_hand->before.contains(slot.number));
    if (is_decided && slot.number != survivor.type->key_slot && value != survivor.values[slot.number])
      names.push_back(slot.name);
  }
  if (names.empty()) return;
  registrar.profile().note(
      fmt::format("warning: the survivor lacks the duplicate's dissolution or corrections by hand: {}. "
                  "If they are right, set them with `symbolon records correct`",
                  fmt::join(names, ", ")));
}

void AddKey(KeyedAct keyed, Decided& decided) {
  const Act act = decided.intent.act;
  keyed.is_new = (act != Act::kSuspend && act != Act::kReinstate) || !decided.outcome.changed_causes.empty();
  (decided.plan.to_attest.empty() ? decided.plan.keyed : decided.plan.to_attest[0].keyed) = keyed;
}

// An interrupted `status set` has reached the ledger but not the vault, and its repetition lifts nothing.
absl::Status CheckMaySetValid(Registrar& registrar, Vault& vault,
                              const std::vector<ledger::StatusChange>& changes) {
  std::vector<uint64_t> numbers;
  for (const ledger::StatusChange& change : changes) {
    if (change.status == ledger::Status::kValid) numbers.push_back(change.attestation_number);
  }
  if (numbers.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto now,
                   registrar.client().GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, nullptr));
  const bool lifts = std::ranges::count(now, api::AttestationStatus::kSuspended) > 0;
  return lifts ? CheckMayLift(registrar, vault) : absl::OkStatus();
}

}  // namespace

absl::StatusOr<CorrectionPreview> PreviewCorrection(Vault& vault, const RecordChange& change) {
  ASSIGN_OR_RETURN(ChangeState state, ReadChangeState(vault, change));
  ASSIGN_OR_RETURN(Decided decided, Decide(change, std::move(state), NowMs()));
  ASSIGN_OR_RETURN(Admission admission, JudgeClerksVersion(vault, change, decided));
  return CorrectionPreview{std::move(decided.plan.to_attest[0]), std::move(decided.outcome),
                           std::move(admission)};
}

std::vector<RecordProblem> WarningsOfChange(const ChangeOutcome& outcome) {
  std::vector<RecordProblem> warnings;
  warnings.reserve(outcome.warnings.size() + outcome.stale_latin.size());
  for (const identity::Finding& warning : outcome.warnings) {
    warnings.push_back(ProblemOfReading(DoubtOfFinding(warning)));
    if (IsDoubt(warning.reason)) warnings.back().is_doubt = true;
  }
  for (const std::string_view name : outcome.stale_latin)
    warnings.push_back({std::string(name), "latin_name_unchanged",
                        "The name changes, but its Latin form does not. Set that too, or the certificate "
                        "confirms both names."});
  warnings.insert(warnings.end(), outcome.of_admission.begin(), outcome.of_admission.end());
  warnings.insert(warnings.end(), outcome.of_other_visas.begin(), outcome.of_other_visas.end());
  if (outcome.keeps_document_valid)
    warnings.push_back(
        {"", "document_stays_valid",
         "The document itself stays valid at the border. If it is lost or stolen, suspend it."});
  if (HasCause(outcome.changed_causes, Cause::kDeath) && !HasCause(outcome.causes, Cause::kDeath))
    warnings.push_back({"status", "death_lifted",
                        "This record was suspended because its holder has died. If that is true, suspend it "
                        "again: symbolon notices list."});
  return warnings;
}

absl::StatusOr<Decided> RecordMutation::Prepare(Registrar& registrar, Vault& vault) {
  if (!change_.ground) change_.ground = vault.log().why().ground;
  for (RecordId& id : change_.ids) {
    if (change_.revision) RETURN_IF_ERROR(vault.records().CheckMayChange(id));
    if (!change_.revision || change_.act != Act::kSuspend) continue;
    ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(id));
  }
  RETURN_IF_ERROR(CheckRevision(vault, change_.act, change_.ids, change_.revision));
  ASSIGN_OR_RETURN(ChangeState state, ReadChangeState(vault, change_));
  for (StoredVersion& one : state.named) {
    if (!one.held || change_.act == Act::kReinstate) continue;
    if (change_.act == Act::kRevoke && one.held->record.type->name == "birth")
      RETURN_IF_ERROR(AllowLateFraud(registrar, vault, *change_.ground, one));
    const uint64_t key = vault.hashes().NumberKey(*one.held->record.type, one.held->number, one.held->office);
    ASSIGN_OR_RETURN(const std::vector<Version> expired, FindExpired(vault, {key}));
    for (const Version& version : expired) registrar.profile().note("warning: " + ExpiredWarning(version));
  }
  ASSIGN_OR_RETURN(Decided decided, Decide(change_, std::move(state), registrar.Now()));
  if (attests() && !decided.plan.to_attest[0].admitted)
    RETURN_IF_ERROR(AdmitClerksVersion(vault, change_, decided));
  const auto is_left_behind = [](AttestationNumber one) { return one.value() >= kOfPredecessor; };
  if (change_.act == Act::kRevoke && std::ranges::any_of(decided.outcome.attestations, is_left_behind))
    registrar.profile().note(
        "warning: only the former network has attested this record. After revoking it, run "
        "`symbolon records reattest` again, or look-ups will not find it as revoked");
  if (change_.act == Act::kReinstate && decided.outcome.causes.empty())
    RETURN_IF_ERROR(WarnOfFraud(vault, change_.ids[0], decided.outcome));
  if (change_.act == Act::kRevoke || change_.act == Act::kSuspend) {
    ASSIGN_OR_RETURN(decided.outcome.of_other_visas,
                     WarningsOfOtherVisas(vault, change_.ids, *change_.ground));
  }
  outcome_ = decided.outcome;
  if (change_.call) AddKey(KeyedActs(vault).Of(*change_.call, 0, change_.ids[0]), decided);
  return decided;
}

absl::Status RecordMutation::BindToRevision(Vault& vault) {
  ASSIGN_OR_RETURN(const Revision now, RevisionOf(vault, change_.ids));
  change_.revision = now.changed;
  return absl::OkStatus();
}

absl::Status RecordMutation::Finish(Vault& vault, absl::Status applied) {
  RETURN_IF_ERROR(applied);
  // Sending a suspension may show that somebody else has revoked the record.
  if (change_.act == Act::kSuspend || change_.act == Act::kReinstate)
    return vault.records().CheckMayShow(change_.ids[0]);
  if (!attests()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(change_.ids[0]));
  ASSIGN_OR_RETURN(const Version successor, vault.records().Get(newest));
  outcome_.successor = successor.attestation;
  // The new values may link further documents to a fraudulent birth.
  return change_.act == Act::kCorrect && HasCause(outcome_.causes, Cause::kFraud)
             ? OpenCasesForFraud(vault, {newest})
             : absl::OkStatus();
}

absl::StatusOr<ChangeOutcome> ChangeRecords(Registrar& registrar, Vault& vault, const RecordChange& change,
                                            const AskAboutChange& ask) {
  RecordMutation mutation(change);
  ASSIGN_OR_RETURN(Decided decided, mutation.Prepare(registrar, vault));
  if (ask) RETURN_IF_ERROR(mutation.BindToRevision(vault));
  const uint64_t turn = registrar.turns();
  if (ask)
    RETURN_IF_ERROR(ask(decided.outcome, mutation.attests() ? &decided.plan.to_attest[0].record : nullptr));
  if (registrar.turns() != turn) {
    RETURN_IF_ERROR(BeginChange(registrar, vault, change.act));
    ASSIGN_OR_RETURN(decided, mutation.Prepare(registrar, vault));
  }
  RETURN_IF_ERROR(
      mutation.Finish(vault, Executor(registrar).Apply({decided.intent, std::move(decided.plan)}).status()));
  return mutation.outcome();
}

absl::StatusOr<api::Submitted> SetStatus(Registrar& registrar, Vault& vault,
                                         const std::vector<ledger::StatusChange>& changes) {
  RETURN_IF_ERROR(Executor(registrar).FinishPending().status());
  RETURN_IF_ERROR(CheckMaySetValid(registrar, vault, changes));
  std::vector<StoredVersion> own;
  Inheritance inherited;
  for (const ledger::StatusChange& change : changes) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id,
                     vault.records().ByAttestation(AttestationNumber(change.attestation_number)));
    if (!id) continue;
    RETURN_IF_ERROR(vault.records().CheckMayChange(*id));
    ASSIGN_OR_RETURN(own.emplace_back(), change.status == ledger::Status::kValid ? ReadToMakeValid(vault, *id)
                                                                                 : ReadStored(vault, *id));
    if (change.successor || vault.log().why().ground == "lost")
      RETURN_IF_ERROR(PeopleCheck(vault).RecallGrounds(own.back()));
    if (change.successor && change.status == ledger::Status::kRevoked &&
        own.back().version.standing == Standing::kValid)
      RETURN_IF_ERROR(AddInheritance(vault, own.back(), AttestationNumber(*change.successor), inherited));
  }
  ASSIGN_OR_RETURN(IntendedPlan decided, Decide(changes, own, vault.log().why().ground));
  ASSIGN_OR_RETURN(const Applied applied,
                   ApplyWithInheritance(registrar, vault, std::move(decided), inherited));
  return applied.transaction;
}

absl::StatusOr<ChangeOutcome> RevokeAsDuplicates(Registrar& registrar, Vault& vault,
                                                 const std::vector<RecordId>& ids, AttestationNumber survivor,
                                                 std::optional<uint64_t> revision,
                                                 const AskAboutChange& ask) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> own, vault.records().ByAttestation(survivor));
  ASSIGN_OR_RETURN(const Access access, own ? vault.records().AccessTo(*own) : Access::kRead);
  if (access == Access::kHidden) return NoSuchRecord();
  ChangeOutcome outcome;
  std::vector<RecordId> revoked_already;
  std::vector<ledger::StatusChange> changes;
  for (const RecordId id : ids) {
    RETURN_IF_ERROR(vault.records().CheckMayChange(id));
    ASSIGN_OR_RETURN(const StoredVersion duplicate, ReadStored(vault, id));
    if (own) {
      ASSIGN_OR_RETURN(const StoredVersion stays, ReadStored(vault, *own));
      RETURN_IF_ERROR(CheckSurvivor(duplicate, stays));
      RETURN_IF_ERROR(CheckKeepsDissolution(duplicate, stays));
      WarnOfLostValues(registrar, *duplicate.held, stays.held->record);
      outcome.causes.merge(CausesForSurvivor(duplicate, stays));
      if (access == Access::kChange) outcome.causes.insert(stays.causes.begin(), stays.causes.end());
    }
    const bool is_restricted = duplicate.held && duplicate.held->is_restricted;
    if ((duplicate.suspended && !own) || (is_restricted && access != Access::kChange)) {
      registrar.profile().note(
          fmt::format("warning: the duplicate is suspended or restricted, but only the office of "
                      "attestation {} can do the same to the survivor",
                      survivor));
    }
    ASSIGN_OR_RETURN(outcome.attestations.emplace_back(), RequireAttestation(duplicate.version));
    const bool was_restored = duplicate.version.undecided && duplicate.version.standing == Standing::kEnded;
    if (own && (duplicate.ending == Ending::kByTable || was_restored)) {
      revoked_already.push_back(id);
    } else {
      changes.push_back({outcome.attestations.back().value(), ledger::Status::kRevoked, survivor.value()});
    }
  }
  ASSIGN_OR_RETURN(const Revision shown, RevisionOf(vault, ids));
  RETURN_IF_ERROR(ask(outcome, nullptr));
  RETURN_IF_ERROR(CheckRevision(vault, Act::kRevoke, ids, revision.value_or(shown.changed)));
  // By this ground, the duplicate never holds its survivor back.
  Author author = vault.log().author();
  if (author.why.ground.empty()) author.why.ground = "duplicate";
  const OfficeLog::As as(vault.log(), std::move(author));
  for (const RecordId one : revoked_already)
    RETURN_IF_ERROR(EndRevokedDuplicate(registrar, vault, one, survivor));
  if (!changes.empty()) RETURN_IF_ERROR(SetStatus(registrar, vault, changes).status());
  return outcome;
}

absl::StatusOr<ChangeOutcome> ApproveChange(Registrar& registrar, Vault& vault, uint64_t request,
                                            const AskAboutChange& ask) {
  ASSIGN_OR_RETURN(ApprovalRequest asked, Approvals(vault, NowMs()).Find(request));
  RETURN_IF_ERROR(BeginChange(registrar, vault, asked.intent.act));
  ASSIGN_OR_RETURN(asked,
                   Approvals(vault, NowMs()).Find(request));  // its records may have other versions by now
  std::optional<OfficeLog::As> as_asker;
  // Approved only when it can still be done.
  const auto approve = [&](const ChangeOutcome& outcome, const identity::Record* next) {
    if (ask) RETURN_IF_ERROR(ask(outcome, next));
    RETURN_IF_ERROR(Approvals(vault, NowMs()).Approve(request));
    as_asker.emplace(vault.log(), Author{asked.asker, asked.why});
    return absl::OkStatus();
  };
  const Intent& intent = asked.intent;
  RecordChange change{.act = intent.act,
                      .ids = intent.records.First(SIZE_MAX),
                      .settings = asked.facts.settings,
                      .cause = asked.facts.causes,
                      .ground = asked.why.ground,
                      .was_requested = true,
                      .adoption = asked.facts.adoption,
                      .is_decided_valid = intent.counts.contains(Act::kReinstate),
                      .reference = asked.facts.reference,
                      .overrides = asked.facts.overrides,
                      .accepted_doubts = asked.facts.accepted_doubts};
  return ChangeRecords(registrar, vault, change, approve);
}

absl::Status RestrictRecord(Vault& vault, RecordId id, bool is_restricted, std::optional<KeyedAct> keyed) {
  return Executor::ApplyLocal(vault, RestrictionPlan{id, is_restricted, keyed});
}

absl::Status ReleaseHeldRows(Registrar& registrar, const RowHold& hold) {
  Executor executor(registrar);
  RETURN_IF_ERROR(executor.FinishPending().status());
  return executor.Apply(DecideRelease(hold)).status();
}

absl::Status NoteRevocation(Vault& vault, const identity::RecordType& type, ByteView number) {
  ASSIGN_OR_RETURN(const InRegister noted, vault.register_notes().StandingInRegister(type, number));
  if (noted != InRegister::kValid) return absl::OkStatus();
  return Executor::ApplyLocal(vault, RegisterRevocationPlan{&type, Bytes(number)});
}

}  // namespace symbolon::office
