#include "office/connectors/reconciler.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/admission/admitter.h"
#include "office/changes/change_records.h"
#include "office/connectors/opencrvs_form.h"
#include "office/connectors/unknown_actions.h"
#include "office/executor/begin.h"
#include "office/executor/executor.h"
#include "office/publish/table_source.h"
#include "office/registering/given_records.h"
#include "office/rules/admission_words.h"
#include "office/rules/record_doubts.h"
#include "office/tagging/tag_published.h"
#include "office/vault/cases/cases.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/offices/register_reach.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/filings.h"
#include "office/vault/sources/row_sources.h"
#include "tables/mapping_meaning.h"

namespace symbolon::office {
namespace {

constexpr char kNumberOfAnother[] =
    "its registration number is that of somebody else, in the vault or in another event: compare the two. "
    "If another office has the record, run `symbolon office sync` for that office";
constexpr char kEventNeedsDecision[] =
    "it may be a record that was revoked, suspended or corrected: see `symbolon records waiting`";
constexpr char kCorrectionWaits[] =
    "it was corrected, but this office has revoked or erased the record: revoke it in OpenCRVS, too";

// Often the record is right, and the settings are not the country's.
std::string WhyNotPublished(const std::vector<Refusal>& refusals, const identity::RecordType& type) {
  const auto has = [&](identity::RejectCode code) {
    return std::ranges::find(refusals, code, &Refusal::reason) != refusals.end();
  };
  std::string text = Reasons(refusals);
  if (has(identity::RejectCode::kBadCountry))
    text += " A code of OpenCRVS's own, such as FAR, needs a line under [countries] in office.toml.";
  if (has(identity::RejectCode::kMissingValue) || has(identity::RejectCode::kNoName))
    text += fmt::format(" Other ids of fields go under [opencrvs.{}.fields] in office.toml.", type.name);
  if (has(identity::RejectCode::kUnknownValue) || has(identity::RejectCode::kBadSex))
    text += fmt::format(" Other options go under [opencrvs.{}.values] in office.toml.", type.name);
  return text;
}

GivenRecord AsGiven(const ImportedRow& row) {
  const identity::RecordType& type = *row.record->type;
  GivenRecord given{std::string(type.name),
                    {{std::string(type.slots[type.key_slot].name), row.AsRegistered()}}};
  for (const identity::Slot& slot : type.slots) {
    Bytes value = row.record->values[slot.number].value_or("");
    if (slot.type == identity::ValueType::kLatinName) std::ranges::replace(value, '<', ' ');
    if (!value.empty()) given.attributes.emplace(slot.name, std::move(value));
  }
  return given;
}

std::string ProblemText(const RegistrationDecision& decision, const identity::RecordType& type) {
  if (decision.problem == RegistrationDecision::kNumberOfAnother) return kNumberOfAnother;
  if (decision.problem == RegistrationDecision::kNeedsDecision) return kEventNeedsDecision;
  if (decision.problem == RegistrationDecision::kCorrectionWaits) return kCorrectionWaits;
  return WhyNotPublished(decision.refusals, type);
}

// This also holds for a record that has other causes, or that is revoked here and may return.
void PlanOwnCause(RegisteredEvent::State state, const StoredVersion& stored, bool attests,
                  StatusDecisions& statuses) {
  const CauseChange own{stored.version.id, {Cause{Cause::kOpenCrvs}}};
  const bool has_cause = HasCause(stored.causes, Cause::kOpenCrvs);
  if (state == RegisteredEvent::State::kRegistered && has_cause) {
    // OpenCRVS itself has ended the revocation that the vault has noted.
    AdmitLifting({.version = stored.version,
                  .causes = stored.causes,
                  .deaths = stored.deaths,
                  .knows_deaths = stored.knows_deaths},
                 own.causes, statuses, attests ? Standing::kValid : stored.version.standing);
  }
  if (state == RegisteredEvent::State::kRevoked && !has_cause &&
      (stored.held || stored.version.standing == Standing::kValid))
    statuses.to_suspend.push_back(own);
}

// Decides in whose name the connector changes a record. Only the same person's record is followed into another office.
absl::Status CheckReach(Vault& vault, RecordId id, RegistrationState& state) {
  ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(id));
  if (access == Access::kChange) return absl::OkStatus();
  ASSIGN_OR_RETURN(state.acts_for, Filings(vault).OwnerOf(id));
  ASSIGN_OR_RETURN(const bool reaches, RegisterReaches(vault, *state.acts_for));
  if (!reaches || state.found.known == Known::kOtherPerson) state.found.known = Known::kOtherOffice;
  return absl::OkStatus();
}

// A form has fields that a country never fills in. So only a correction that empties a field removes its value.
Author AuthorOfEvent(Vault& vault, const RegisteredEvent& event) {
  Author author = AuthorFrom(vault, {kOpenCrvsSource});
  author.source.unmapped.set();
  for (const identity::Slot* const slot : event.corrected) author.source.unmapped.reset(slot->number);
  return author;
}

Author ConnectorFor(Vault& vault, std::optional<OfficeId> office) {
  Author author = AuthorFrom(vault, {kOpenCrvsSource});
  author.actor.office = office.value_or(author.actor.office);
  author.actor.is_visiting &= !office;
  return author;
}

absl::Status ApplyFor(Vault& vault, std::optional<OfficeId> office, const ApplyStep& step, ChangePlan plan) {
  const OfficeLog::As as(vault.log(), ConnectorFor(vault, office));
  return step(std::move(plan)).status();
}

}  // namespace

absl::StatusOr<std::optional<Version>> FindRegistration(Vault& vault, const identity::RecordType& type,
                                                        ByteView number) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.search().Newest(type, number));
  if (!id) return std::nullopt;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(*id));
  if (version.erased) return version;
  ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(*id));
  ASSIGN_OR_RETURN(const Bytes filed, Filings(vault).FiledNumber(*id, held.number));
  return held.number == number || filed == number ? std::optional(version) : std::nullopt;
}

absl::Status Reconciler::Begin(bool attest_revoked) {
  const Digest mapping = Sha256("OpenCRVS");
  ASSIGN_OR_RETURN(attests_revoked_, attest_revoked ? true : TagLimits(vault_).IsConfirmed(mapping));
  if (registrar_ == nullptr) return absl::OkStatus();
  RETURN_IF_ERROR(BeginPublishing(*registrar_, vault_).status());
  if (attest_revoked) RETURN_IF_ERROR(TagLimits(vault_).Confirm(mapping));
  RETURN_IF_ERROR(WithdrawCasesOfNamedActions(vault_, events_.settings()));
  for (const EventForm& form : events_.settings().forms) {
    ASSIGN_OR_RETURN(const Mapping read, MappingOf(form, events_.settings().keep_years));
    RETURN_IF_ERROR(
        RowSources(vault_).Note(*form.type, {.name = kOpenCrvsSource, .unmapped = ~SlotsOf(read)}));
    for (const std::string& attribute : form.added_attributes)
      RETURN_IF_ERROR(vault_.register_notes().NoteAttributeIsRead(*form.type, attribute));
  }
  return absl::OkStatus();
}

// What was corrected by hand stays, also in `found`.
absl::StatusOr<RegistrationState> Reconciler::ReadState(RegisteredEvent& found) {
  const OfficeLog::As from_source(vault_.log(), AuthorOfEvent(vault_, found));
  RegistrationState state;
  if (found.row.ok()) {
    identity::Record record = *found.row.record;
    ASSIGN_OR_RETURN(state.found, CompareWithVersions(vault_, *found.row.record, found.row.key));
    if (state.found.known == Known::kOtherOffice) {
      ASSIGN_OR_RETURN(state.found, CompareByNumbers(vault_, record, found.row.key));
    }
  }
  std::optional<RecordId> id = state.found.newest;
  // It may have been corrected beyond recognition, after the office has ended it.
  if (!id && !state.found.returning && !found.row.key.empty() &&
      (!found.row.ok() || !found.corrected.empty())) {
    ASSIGN_OR_RETURN(const std::optional<Version> version,
                     FindRegistration(vault_, *found.type, found.row.key));
    if (version) id = version->id;
    if (version && found.row.ok()) state.found.known = Known::kEnded;
  }
  ASSIGN_OR_RETURN(state.noted, vault_.register_notes().StandingInRegister(*found.type, found.row.key));
  if (!id) return state;
  RETURN_IF_ERROR(CheckReach(vault_, *id, state));
  ASSIGN_OR_RETURN(state.stored, ReadToMakeValid(vault_, *id));
  const EventForm& form = *std::ranges::find(events_.settings().forms, found.type, &EventForm::type);
  for (const identity::Slot* const slot : found.corrected) {
    if (!form.added_attributes.contains(std::string(slot->name))) continue;
    ASSIGN_OR_RETURN(const RecordId first,
                     vault_.register_notes().FirstIdWithAttribute(*found.type, slot->name));
    if (*id < first) state.unread.push_back(slot);
  }
  return state;
}

absl::Status Reconciler::Take(const std::string& event, RegisteredEvent found, bool publish_new) {
  if (found.state == RegisteredEvent::State::kNotRegistered)
    return absl::OkStatus();  // it has no record type
  if (registrar_ != nullptr) RETURN_IF_ERROR(ProtectedPeople(vault_).Add({{found.row.AsRead()}}));
  ASSIGN_OR_RETURN(RegistrationState state, ReadState(found));
  const bool is_held = !found.why_held.empty();
  const RegistrationDecision decision =
      Decide(found, state, publish_new && !is_held, registrar_ == nullptr ? NowMs() : registrar_->Now());
  if (decision.problem != RegistrationDecision::kNone) problems_[event] = ProblemText(decision, *found.type);
  if (decision.problem == RegistrationDecision::kNumberOfAnother) return absl::OkStatus();
  if (is_held) problems_[event] = found.why_held;
  if (found.is_sealed && state.stored) RETURN_IF_ERROR(FollowSeal(*found.is_sealed, *state.stored));
  if (is_held && found.state == RegisteredEvent::State::kRegistered) return absl::OkStatus();
  if (!is_held) RETURN_IF_ERROR(ReleaseTags(found, state.stored));
  if (const auto plan = PlanLastRow(state.found); plan && registrar_ != nullptr)
    RETURN_IF_ERROR(Executor::ApplyLocal(vault_, *plan));
  if (decision.notes_revocation && registrar_ != nullptr && !state.acts_for)
    RETURN_IF_ERROR(NoteRevocation(vault_, *found.type, found.row.key));
  if (decision.forgets_revocation)
    work_[std::nullopt].plan.statuses.register_notes.push_back({found.type, found.row.key});
  Work& work = work_[state.acts_for];
  const bool attests = decision.action == RegistrationDecision::kAttest;
  if (!state.stored && state.found.returning) {
    ASSIGN_OR_RETURN(const StoredVersion undone, ReadToMakeValid(vault_, state.found.returning->version.id));
    PlanOwnCause(found.state, undone, attests, work.plan.statuses);
  }
  if (state.stored) PlanOwnCause(found.state, *state.stored, attests, work.plan.statuses);
  if (decision.reinstates) {
    ASSIGN_OR_RETURN(const uint64_t changed,
                     SetStatus({*state.stored->version.attestation}, ledger::Status::kValid, work.plan));
    done_.reinstated += changed;
  }
  switch (decision.action) {
    case RegistrationDecision::kNothing:
      if (decision.problem == RegistrationDecision::kNeedsDecision)
        Gather({event, std::move(found), std::move(state.found)}, work);
      break;
    case RegistrationDecision::kDiffers:
      ++done_.different;
      break;
    case RegistrationDecision::kEndedHere:
      ++done_.ended_here;
      break;
    case RegistrationDecision::kRevoke:
      ++done_.revoked;
      work.plan.statuses.to_revoke.push_back(state.stored->version.id);
      break;
    case RegistrationDecision::kSuspend:
      work.to_suspend.push_back(*state.stored->version.attestation);
      break;
    case RegistrationDecision::kAttest:
      if (state.found.known == Known::kOtherPerson) {
        const OfficeLog::As from_source(vault_.log(), AuthorOfEvent(vault_, found));
        RETURN_IF_ERROR(CompareWithRecord(vault_, state.stored->version.id, *found.row.record, state.found));
      }
      Gather({event, std::move(found), std::move(state.found)}, work);
      break;
    case RegistrationDecision::kAttestRevoked:
      if (MayBeErasedUnseen(vault_, *found.row.record, found.row.key)) break;
      if (!attests_revoked_) ++done_.revoked_unconfirmed;
      if (attests_revoked_) Gather({event, std::move(found), std::move(state.found)}, work);
  }
  return absl::OkStatus();
}

// Returns how many had another status. The vault notes a status before the ledger has it, so only the ledger can tell.
absl::StatusOr<uint64_t> Reconciler::SetStatus(const std::vector<AttestationNumber>& attestations,
                                               ledger::Status status, ChangePlan& plan) {
  uint64_t changed = 0;
  if (attestations.empty()) return changed;
  api::AsOf as_of;
  ASSIGN_OR_RETURN(
      const std::vector<api::AttestationStatus> now,
      ledger_.GetStatus(Untyped(attestations), {api::Freshness::Mode::kLinearizable, 0}, &as_of));
  for (size_t i = 0; i < attestations.size(); ++i) {
    if (now[i] == api::AttestationStatus::kRevoked)
      continue;  // with a stolen key; the ledger would refuse them all
    if (now[i] == static_cast<api::AttestationStatus>(status)) continue;
    ++changed;
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault_.records().ByAttestation(attestations[i]));
    if (id && status == ledger::Status::kSuspended)
      plan.statuses.to_suspend.push_back({*id, {Cause{Cause::kOpenCrvs}}});
  }
  return changed;
}

void Reconciler::Gather(Waiting waiting, Work& work) {
  const RegisteredEvent& found = waiting.found;
  if (gathered_numbers_.emplace(found.type, found.row.key).second) {
    std::vector<Waiting>& batch = work.batches[{found.state, found.type->name}];
    batch.push_back(std::move(waiting));
  } else {
    problems_[waiting.event] = kNumberOfAnother;
  }
}

// Unsealing publishes no tags by itself: they are permanent, and a clerk may have restricted the record for another reason.
absl::Status Reconciler::FollowSeal(bool is_sealed, const StoredVersion& stored) {
  if (!stored.held) return absl::OkStatus();
  const bool restricts = is_sealed && !stored.held->is_restricted;
  done_.restricted += restricts ? 1 : 0;
  if (registrar_ == nullptr) return absl::OkStatus();
  const RecordId id = stored.version.id;
  if (!is_sealed)
    return stored.held->is_restricted ? Cases(vault_).Open({kCaseUnsealed, id}) : absl::OkStatus();
  const OfficeLog::As as_owner(vault_.log(), ConnectorFor(vault_, stored.held->office));
  if (restricts) RETURN_IF_ERROR(RestrictRecord(vault_, id, true));
  ASSIGN_OR_RETURN(const std::set<std::string> profiles, LookUpsThatFind(vault_, *registrar_, id));
  if (profiles.empty()) return absl::OkStatus();
  return Cases(vault_).Open({kCaseSealedButFound, id, kNoRecord, fmt::to_string(fmt::join(profiles, ", "))});
}

absl::Status Reconciler::ReleaseTags(const RegisteredEvent& found,
                                     const std::optional<StoredVersion>& stored) {
  if (registrar_ == nullptr) return absl::OkStatus();
  TagLimits limits(vault_);
  if (found.seal_doubt.empty()) {
    return limits.EndWaitForSeal(*found.type, found.row.key,
                                 stored && stored->held ? std::optional(stored->version.id) : std::nullopt);
  }
  ASSIGN_OR_RETURN(const bool waits, limits.AwaitsSeal(*found.type, found.row.key));
  done_.untagged += waits && stored ? 1 : 0;
  return absl::OkStatus();
}

// Returns nothing if the record must wait for a clerk, or for OpenCRVS's search.
absl::StatusOr<std::optional<HeldRecord>> Reconciler::VersionOf(const Waiting& waiting, Reconciled& done) {
  const auto& [event, found, known] = waiting;
  const OfficeLog::As from_source(vault_.log(), AuthorOfEvent(vault_, found));
  const RowPolicy policy{.correct = true,
                         .checks_digits = false,
                         .may_wait = found.state == RegisteredEvent::State::kRegistered,
                         .accepted_doubts = events_.settings().accept_doubts};
  HeldRecord held{.number = found.row.key,
                  .record = *found.row.record,
                  .written = found.row.written,
                  .is_restricted = found.is_sealed == true};
  const std::vector<Refusal> doubts =
      DoubtsOfRecord(found.row.warnings, held.record, held.AsRegistered(), PublishedValuesOf(known));
  ASSIGN_OR_RETURN(const Admission admission,
                   Admitter(vault_).Judge(held.record, held.number, known, policy, doubts));
  const bool may_be_sealed = !found.seal_doubt.empty() && !admission.version && found.is_sealed != true;
  // A clerk's answer would publish all tags. So would the end of the wait, although a revoked record gets only some.
  if (may_be_sealed &&
      (admission.attests() ? found.state != RegisteredEvent::State::kRegistered : admission.waits())) {
    problems_[event] = "it may be sealed: " + found.seal_doubt;
    return std::nullopt;
  }
  if (admission.attests()) {
    for (const RecordProblem& warning : admission.warnings) ++done.warnings[warning.reason];
    if (admission.facts.duplicate && found.state == RegisteredEvent::State::kRegistered)
      ++done.warnings[SamePersonWarning().reason];
    done.restricted += held.is_restricted && !known.newest ? 1 : 0;
    if (found.state == RegisteredEvent::State::kEnded) held.standing = Standing::kToRevoke;
    held.is_revoked_in_register = found.state == RegisteredEvent::State::kRevoked;
    CompleteVersion(known, admission, held);
    held.withholds_tags |= may_be_sealed || found.is_sealed == true;
    if (may_be_sealed && registrar_ != nullptr) {
      RETURN_IF_ERROR(TagLimits(vault_).AwaitSeal(*found.type, held.number));
      ++done.untagged;
    }
    return held;
  }
  if (admission.waits()) problems_.emplace(event, ExplainWaiting(admission));
  if (!admission.waits() || admission.is_answered || registrar_ == nullptr) return std::nullopt;
  Case one = CaseOfRow(std::move(held), known, admission, policy, vault_.log().author());
  one.origin = kOpenCrvsSource;
  one.keep_years = events_.settings().keep_years;
  RETURN_IF_ERROR(Cases(vault_).Open(one));
  GivenRecord given = AsGiven(found.row);
  given.is_restricted = one.row->is_restricted;
  if (known.known == Known::kNew) RETURN_IF_ERROR(KeepForClerk(vault_, given, one.keep_years));
  return std::nullopt;
}

// What ends a certificate goes first: it must not wait for a record that the ledger refuses.
absl::Status Reconciler::Finish() {
  work_.try_emplace(std::nullopt);  // Even an empty plan sends what an earlier program has left.
  const auto steps = [&](const ApplyStep& step) -> absl::Status {
    for (auto& [office, work] : work_) {
      const std::set once(work.to_suspend.begin(), work.to_suspend.end());
      ASSIGN_OR_RETURN(const uint64_t suspended,
                       SetStatus({once.begin(), once.end()}, ledger::Status::kSuspended, work.plan));
      done_.suspended += suspended;
      RETURN_IF_ERROR(ApplyFor(vault_, office, step, std::move(work.plan)));
    }
    for (const auto& [office, work] : work_) {
      for (const auto& [kind, batch] : work.batches) RETURN_IF_ERROR(Publish(batch, office, step));
    }
    return absl::OkStatus();
  };
  if (registrar_ == nullptr) return steps([](const Plan&) { return Applied(); });
  RETURN_IF_ERROR(Executor(*registrar_).ApplyInSteps({}, steps));
  TagWhatIsDue(vault_, *registrar_);
  return absl::OkStatus();
}

absl::Status Reconciler::Publish(const std::vector<Waiting>& batch, std::optional<OfficeId> office,
                                 const ApplyStep& step) {
  const RegisteredEvent::State state = batch.front().found.state;
  ChangePlan plan;
  if (registrar_ != nullptr) plan.keep_until_ms = KeepUntilMs(*registrar_, events_.settings().keep_years);
  if (state == RegisteredEvent::State::kRevoked) plan.initial_status = InitialStatus::kSuspendedByOpenCrvs;
  Reconciled after = done_;
  for (const Waiting& waiting : batch) {
    ASSIGN_OR_RETURN(std::optional<HeldRecord> held, VersionOf(waiting, after));
    if (!held) continue;
    ++(held->replaces ? after.corrected : after.published);
    if (state == RegisteredEvent::State::kRevoked) ++after.suspended;
    if (state == RegisteredEvent::State::kEnded) ++after.revoked;
    plan.to_attest.push_back(*std::move(held));
  }
  absl::Status attested = ApplyFor(vault_, office, step, std::move(plan));
  if (attested.ok()) {
    done_ = after;
  } else {
    for (const Waiting& waiting : batch) problems_.emplace(waiting.event, attested.message());
  }
  return attested;
}

}  // namespace symbolon::office
