#include "office/rules/decide.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/utf8.h"
#include "office/model/by_hand.h"
#include "office/rules/admit.h"
#include "office/rules/adoption.h"
#include "office/rules/correct.h"
#include "office/rules/hold.h"
#include "office/rules/jurisdiction.h"
#include "office/rules/suspension.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

absl::Status NotAllowed(std::string_view reason, const std::string& sentence) {
  return WithReason(absl::FailedPreconditionError(sentence), reason);
}

// An undo or the right table may bring such a record back, so a clerk's decision about it must not be lost.
bool CountsThoughRevoked(Act act, std::string_view ground, const StoredVersion& one) {
  return (act == Act::kRevoke || act == Act::kSuspend) && !ground.empty() && one.held &&
         one.version.standing == Standing::kEnded && !one.version.undecided && one.ending != Ending::kByClerk;
}

bool HasEndedAlready(Act act, std::string_view ground, const StoredVersion& one) {
  return one.version.standing == Standing::kEnded && !one.version.undecided &&
         !CountsThoughRevoked(act, ground, one);
}

absl::Status DecideEnd(const RecordChange& change, const std::vector<StoredVersion>& named,
                       Decided& decided) {
  const bool erase = decided.intent.act == Act::kErase;
  uint64_t& revoked = decided.intent.counts[Act::kRevoke] = 0;  // erasing revokes, too
  for (const StoredVersion& one : named) {
    const Version& version = one.version;
    const bool has_ended = HasEndedAlready(change.act, change.ground.value_or(""), one);
    if (has_ended && (!erase || version.erased)) {
      return NotAllowed("revoked",
                        named.size() == 1
                            ? "this record is revoked already"
                            : fmt::format("the record with attestation {} is revoked already; nothing "
                                          "was changed. Reject any request for it",
                                          AttestationText(version)));
    }
    if (!has_ended) ++revoked;
    (erase ? decided.plan.to_erase : decided.plan.statuses.to_revoke).push_back(version.id);
  }
  return absl::OkStatus();
}

absl::Status DecideSuspension(const RecordChange& change, const StoredVersion& one, Decided& decided) {
  const std::string ground = change.ground.value_or("");
  if (!CountsThoughRevoked(change.act, ground, one)) RETURN_IF_ERROR(CheckMaySuspend(one));
  ChangeOutcome& outcome = decided.outcome;
  const std::string& reference = change.reference;
  if (reference.size() > kMostReferenceBytes || !IsUtf8(reference) ||
      std::ranges::any_of(reference, absl::ascii_iscntrl))
    return absl::InvalidArgumentError(
        fmt::format("a reference is one line of at most {} bytes", kMostReferenceBytes));
  if (!reference.empty()) decided.intent.content = "\n" + reference;
  if (!reference.empty() && !change.was_requested) decided.intent.shown.push_back("reference: " + reference);
  if (change.act == Act::kSuspend) {
    outcome.causes = PlanSuspension(one, ground, decided.plan.statuses, reference);
    if (outcome.causes != one.causes) outcome.changed_causes = {Cause::OfGround(ground, reference)};
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(outcome.changed_causes, CausesToLift(one, ground, change.cause, reference));
  outcome.causes = AdmitLifting(one, outcome.changed_causes, decided.plan.statuses);
  // An approval lifts what was asked for, and no cause that has come since.
  const std::string lifted = CausesText(outcome.changed_causes);
  decided.intent.content.insert(0, change.was_requested || lifted.empty() ? change.cause : lifted);
  if (change.was_requested) return absl::OkStatus();
  if (!lifted.empty()) decided.intent.shown.push_back("lifts: " + lifted);
  if (!outcome.causes.empty()) decided.intent.shown.push_back("remains: " + CausesText(outcome.causes));
  return absl::OkStatus();
}

// The ledger gets such a status first, so the vault cannot keep a cause that contradicts it.
absl::Status PlanValidStatus(const StoredVersion& one, std::string_view ground, StatusDecisions& statuses) {
  if (one.version.standing != Standing::kValid) return absl::OkStatus();  // the ledger refuses it
  if (one.in_register != InRegister::kValid)
    return NotAllowed(
        "revoked_in_register",
        fmt::format("OpenCRVS has revoked the registration of attestation {}: reinstate it there",
                    AttestationText(one.version)));
  ASSIGN_OR_RETURN(const Causes lifted, CausesToLift(one, ground, ""));
  const Causes remaining = AdmitLifting(one, lifted, statuses);
  if (remaining.empty()) return absl::OkStatus();
  return NotAllowed("other_cause",
                    fmt::format("nothing was changed: attestation {} would stay suspended for: {}. Lift "
                                "single causes with `symbolon records reinstate`",
                                AttestationText(one.version), CausesInWords(CauseNames(remaining))));
}

HeldRecord NextVersion(const StoredVersion& one) {
  const HeldRecord& held = *one.held;
  return {held.number,      held.record,  {},           one.version.id,
          Standing::kValid, held.by_hand, held.written, held.office};
}

absl::Status CheckNumberIsFree(const HeldRecord& next, std::vector<Candidate> others) {
  for (Candidate& other : others) {
    const Version version = other.stored.version;
    if (version.id == next.replaces || version.standing != Standing::kValid || !other.stored.held) continue;
    const HeldRecord& held = *other.stored.held;
    if (held.number != next.number && !(other.is_close && IsSamePerson(held.record, next.record))) continue;
    if (!version.attestation) return NotAllowed("number_taken", "another record has this number already");
    return NotAllowed("number_taken", fmt::format("the record with attestation {} has this number already",
                                                  AttestationText(version)));
  }
  return absl::OkStatus();
}

// Borders read a document's zone, which a new certificate does not change.
absl::Status DecideReissue(const RecordChange& change, const StoredVersion& one, ChangeOutcome& outcome) {
  outcome.keeps_document_valid = one.held->record.type->name.ends_with("_document") && !one.suspended &&
                                 one.version.standing == Standing::kValid;
  const bool has_zone = !one.held->record.Get("mrz").empty();
  if (!outcome.keeps_document_valid || !has_zone || change.ground != "lost") return absl::OkStatus();
  return NotAllowed(
      "lost_document",
      "nothing was changed: a lost document would stay valid at the border. Suspend it with `symbolon "
      "records suspend --ground lost`. If only its certificate is lost, give no ground");
}

absl::Status CheckMayReplace(const RecordChange& change, const StoredVersion& one) {
  const bool mends =
      change.act == Act::kReissue && change.is_decided_valid && one.version.standing == Standing::kEnded;
  if (one.version.standing != Standing::kValid && !one.version.undecided && !mends)
    return NotAllowed("revoked",
                      "this record was revoked. If that was a mistake, bring it back with `symbolon records "
                      "reissue --decide valid`, or undo a wrong table with `symbolon records undo`");
  if (!one.held) return absl::NotFoundError("this record was erased");
  if (one.in_register == InRegister::kValid) return absl::OkStatus();
  return NotAllowed("revoked_in_register",
                    "OpenCRVS has revoked this registration: reinstate it there first");
}

absl::Status DecideReplacement(const RecordChange& change, ChangeState state, uint64_t now_ms,
                               Decided& decided) {
  const StoredVersion& one = state.named[0];
  RETURN_IF_ERROR(CheckMayReplace(change, one));
  const HeldRecord& held = *one.held;
  HeldRecord next = NextVersion(one);
  next.is_adoption = change.adoption != Adoption::kNone;
  next.is_unlinked = change.adoption == Adoption::kUnlinked;
  if (change.act == Act::kCorrect) {
    RETURN_IF_ERROR(SetAttributes(change.settings, next));
    if (next.record.values == held.record.values)
      return NotAllowed("same_values", "nothing was changed: the record has these values already");
    if (const auto faults = FaultsOfNewVersion(next.record, now_ms); !faults.empty()) {
      const auto [slot, reason] = faults.front();
      return WithReason(
          absl::InvalidArgumentError(fmt::format("{}: {}", slot->name, identity::ReasonSentence(reason))),
          identity::ReasonName(reason));
    }
    decided.outcome.leftovers = LeftoversOfAdoption(held, next.record, change.settings);
    if (next.is_adoption) RETURN_IF_ERROR(CheckNoLeftovers(decided.outcome.leftovers));
    if (next.number != held.number)
      RETURN_IF_ERROR(CheckNumberIsFree(next, std::move(state.with_new_number)));
    decided.outcome.warnings = WarningsOfCorrection(held.record, next.record, next.AsRegistered());
    decided.outcome.stale_latin = StaleLatinNames(held.record, next.record, change.settings);
    NoteByHand(held, now_ms, next);
  } else {
    RETURN_IF_ERROR(CheckNumberIsFree(next, std::move(state.with_new_number)));
    RETURN_IF_ERROR(DecideReissue(change, one, decided.outcome));
    AdmitRenewal(one, next);
  }
  if (one.version.standing == Standing::kEnded) decided.intent.counts[Act::kReinstate] = 1;
  decided.outcome.causes = one.causes;
  decided.outcome.causes.insert(one.deaths.begin(), one.deaths.end());
  if (!one.deaths.empty()) decided.plan.statuses.to_suspend.push_back({one.version.id, one.deaths});
  decided.plan.keep_until_ms = one.keep_until_ms;
  decided.plan.to_attest.push_back(std::move(next));
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<Decided> Decide(const RecordChange& change, ChangeState state, uint64_t now_ms) {
  const bool ends = change.act == Act::kRevoke || change.act == Act::kErase;
  if (change.ids.empty() || (!ends && change.ids.size() > 1))
    return absl::InvalidArgumentError("name one record");
  Decided decided{Intent::Of(change.act, change.ids)};
  decided.intent.shown = change.settings;
  decided.intent.shown.insert(decided.intent.shown.end(), change.overrides.begin(), change.overrides.end());
  decided.intent.is_whole = true;
  if (change.adoption != Adoption::kNone)
    decided.intent.content = change.adoption == Adoption::kLinked ? kLinkedAdoption : kUnlinkedAdoption;
  for (const StoredVersion& one : state.named) {
    ASSIGN_OR_RETURN(decided.outcome.attestations.emplace_back(), RequireAttestation(one.version));
    if (one.version.erased && !change.was_requested)
      decided.intent.shown.push_back("the expired record with attestation " + AttestationText(one.version));
  }
  if (ends) {
    RETURN_IF_ERROR(DecideEnd(change, state.named, decided));
  } else if (change.act == Act::kSuspend || change.act == Act::kReinstate) {
    RETURN_IF_ERROR(DecideSuspension(change, state.named[0], decided));
  } else {
    RETURN_IF_ERROR(DecideReplacement(change, std::move(state), now_ms, decided));
  }
  return decided;
}

std::optional<HeldRecord> DecideRenewal(const StoredVersion& old, bool is_move) {
  if (old.held && old.version.standing == Standing::kEnded && !old.version.undecided &&
      old.version.attestation >= AttestationNumber(kOfPredecessor)) {
    HeldRecord next = NextVersion(old);
    next.standing = Standing::kToRevoke;
    return next;
  }
  if (old.version.standing != Standing::kValid || !old.held) return std::nullopt;
  const bool is_in_doubt = old.version.undecided || old.in_register != InRegister::kValid;
  if (is_in_doubt && !is_move) return std::nullopt;
  HeldRecord next = NextVersion(old);
  AdmitRenewal(old, next);
  return next;
}

absl::Status CheckMayOffer(const StoredVersion& stored, bool is_valid_on_ledger) {
  const bool is_valid_here =
      stored.version.attestation && stored.version.standing == Standing::kValid && !stored.suspended;
  if (is_valid_here && is_valid_on_ledger) return absl::OkStatus();
  return NotAllowed("record_not_valid", "this record is revoked, replaced or suspended");
}

Act ActOf(ledger::Status status) {
  if (status == ledger::Status::kValid) return Act::kReinstate;
  return status == ledger::Status::kRevoked ? Act::kRevoke : Act::kSuspend;
}

// The intent also counts attestations that the vault lacks.
absl::StatusOr<IntendedPlan> Decide(const std::vector<ledger::StatusChange>& changes,
                                    const std::vector<StoredVersion>& own, std::string_view ground) {
  Intent intent;
  TransactionPlan plan{changes};
  StatusDecisions& statuses = plan.statuses;
  std::vector<RecordId> ids;
  for (const ledger::StatusChange& change : changes) {
    intent.act = ActOf(change.status);
    ++intent.counts[intent.act];
    intent.shown.push_back(
        fmt::format("attestation {}: {}{}", change.attestation_number, ledger::StatusName(change.status),
                    change.successor ? fmt::format(", replaced by {}", *change.successor) : ""));
    const auto one = std::ranges::find_if(own, [&](const StoredVersion& s) {
      return s.version.attestation == AttestationNumber(change.attestation_number);
    });
    if (one == own.end()) continue;
    ids.push_back(one->version.id);
    if (HasEndedAlready(intent.act, ground, *one)) continue;  // The ledger refuses it.
    if (intent.act == Act::kRevoke) statuses.to_revoke.push_back(ids.back());
    if (intent.act == Act::kSuspend) PlanSuspension(*one, ground, statuses);
    if (intent.act == Act::kReinstate) RETURN_IF_ERROR(PlanValidStatus(*one, ground, statuses));
  }
  intent.records = IdRanges::Of(std::move(ids));
  return IntendedPlan{std::move(intent), std::move(plan)};
}

absl::Status CheckSurvivor(const StoredVersion& duplicate, const StoredVersion& survivor) {
  if (survivor.version.id == duplicate.version.id || survivor.version.standing != Standing::kValid ||
      !survivor.held)
    return NotAllowed("bad_survivor", "the survivor must be another record, and one that is not revoked");
  if (!duplicate.held) return absl::NotFoundError("this record was erased");
  const identity::Record &one = duplicate.held->record, &other = survivor.held->record;
  if (one.type == other.type && IsSamePerson(one, other)) return absl::OkStatus();
  return NotAllowed("survivor_is_other_person",
                    "the survivor is about somebody else: check its attestation number");
}

}  // namespace symbolon::office
