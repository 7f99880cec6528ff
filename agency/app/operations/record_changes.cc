#include "app/operations/record_changes.h"

#include <fmt/format.h>

#include "app/core/context.h"
#include "app/core/record_names.h"
#include "base/error_reason.h"
#include "identity/canonical/register_number.h"
#include "office/admission/expired.h"
#include "office/changes/change_records.h"
#include "office/executor/publish_lists.h"
#include "office/publish/unsearchable.h"
#include "office/registering/given_records.h"
#include "office/rules/record_doubts.h"
#include "office/rules/suspension.h"
#include "office/tagging/tag_published.h"
#include "office/vault/approvals/lapse_forecast.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/withheld_grounds.h"
#include "office/vault/staff/keyed_acts.h"

namespace symbolon::app {
namespace {

using office::Act;

std::string WhatWillHappen(Act act, const office::ChangeOutcome& outcome) {
  const size_t count = outcome.attestations.size();
  const std::string certificates = count == 1 ? "The certificate of this record"
                                              : fmt::format("The certificates of these {} records", count);
  const std::string causes = office::CausesInWords(CauseNames(outcome.causes)),
                    changed = office::CausesInWords(CauseNames(outcome.changed_causes));
  const std::string stays = causes.empty() ? "" : " The record stays suspended for: " + causes + ".";
  switch (act) {
    case Act::kErase:
      return fmt::format("{} will be revoked, and the record{} destroyed. Both are final.", certificates,
                         count == 1 ? "" : "s");
    case Act::kRevoke:
      return certificates + " will be revoked. This is final." +
             (causes.empty() ? "" : " The survivor will be suspended for: " + causes + ".");
    case Act::kSuspend:
      return certificates + " will be refused until you reinstate it." + (causes == changed ? "" : stays);
    case Act::kReinstate:
      return (changed.empty() ? "This lifts no cause." : "This lifts the cause: " + changed + ".") +
             (HasCause(outcome.changed_causes, office::Cause::kRestore)
                  ? " The restored vault may have lost a cause, such as a death or a court order: check the "
                    "register."
                  : "") +
             (causes.empty() ? " " + certificates + " will be valid again." : stays);
    case Act::kCorrect:
      return "This record will be corrected. Certificates of the old version will be refused." + stays;
    default:
      return "This record will get a new certificate. The old one will be refused." + stays;
  }
}

// The records are viewed at once, because an approved change is carried out in another clerk's name.
absl::StatusOr<office::AskAboutChange> QuestionBeforeChange(Context& context, Act act,
                                                            const std::vector<RecordId>& ids,
                                                            const ChangeRequest& request) {
  const bool shows = request.preview && context.options().confirm;
  ASSIGN_OR_RETURN(const auto shown,
                   context.View(shows ? ids : std::vector<RecordId>(), IfWithheld::kNumberOnly,
                                ids.size() == 1 ? ShownAs::kOpened : ShownAs::kListed));
  return
      [&context, &request, act, shown](const office::ChangeOutcome& outcome, const identity::Record* next) {
        const bool shows_next = !shown.empty() && !shown[0].attributes.empty();
        if (request.preview) request.preview(shown, shows_next ? next : nullptr, WarningsOfChange(outcome));
        if (request.yes) return absl::OkStatus();
        return context.registrar().WithoutKey(
            [&] { return context.Confirm(false, WhatWillHappen(act, outcome)); });
      };
}

absl::StatusOr<bool> IsRevokedInVault(Context& context, AttestationNumber attestation) {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const auto id, context.vault().records().ByAttestation(attestation));
  ASSIGN_OR_RETURN(const office::Version version, context.vault().records().Get(id.value_or(RecordId())));
  return version.standing == office::Standing::kEnded;
}

// The change is made, so nothing here may fail the call.
ChangeReply ReplyToChange(Context& context, Act act, const office::ChangeOutcome& outcome) {
  ChangeReply reply{act, outcome.successor.value_or(outcome.attestations[0])};
  if (!outcome.causes.empty()) reply.causes = CauseNames(outcome.causes);
  if (act != Act::kRevoke) reply.sources = SourcesOf(outcome.causes);
  if (act == Act::kSuspend && outcome.changed_causes.empty()) reply.stood_already = true;
  if (outcome.successor) reply.replaces = outcome.attestations[0];
  if (const auto warnings = WarningsOfChange(outcome); !warnings.empty()) reply.warnings = warnings;
  if (act == Act::kRevoke || act == Act::kErase) {
    reply.erased = act == Act::kErase;
    reply.attestation_numbers = outcome.attestations;
  } else if (act == Act::kSuspend && IsRevokedInVault(context, outcome.attestations[0]).value_or(false)) {
    reply.status = "revoked";
  } else {
    reply.status = reply.causes ? "suspended" : "valid";
  }
  const ClientProfile& profile = context.profile();
  if (!context.OpenVault().ok() || office::HasDueLists(profile, context.vault()).value_or(true))
    reply.lists_due = true;
  if (act != Act::kErase) return reply;
  const absl::StatusOr<ledger::Trust> trust = LoadTrust(profile);
  reply.has_lookup_tags = !trust.ok() || !office::LookupRulesOf(*trust, profile.agency).keys.empty();
  reply.is_on_server = !profile.vault_url.empty();
  reply.had_reason = !context.options().why.reason.empty();
  return reply;
}

// The executor finds the record itself, so this needs no further connection to the vault.
absl::StatusOr<ChangeReply> ChangeRepeatably(Context& context, const ChangeRequest& request,
                                             office::RecordChange change,
                                             const office::GivenAttributes& corrected = {}) {
  if (request.attestation.size() != 1)
    return absl::InvalidArgumentError("a repeatable change takes one attestation");
  change.revision = request.revision;
  change.call = context.options().keyed_call;
  office::GivenChange mutation(change, request.attestation[0], corrected);
  RETURN_IF_ERROR(context.Submit(mutation));
  const office::RecordOutcome& changed = mutation.changed();
  ChangeReply reply{.act = change.act, .warnings = changed.warnings, .is_new = changed.is_new};
  if (changed.attestation) reply.attestation_number = *changed.attestation;
  if (changed.is_repeated) reply.repeated = true;
  if (!mutation.outcome().causes.empty()) reply.causes = CauseNames(mutation.outcome().causes);
  return reply;
}

// The outcome of a revocation lacks the causes of another office's survivor.
absl::StatusOr<Omittable<std::vector<std::string>>> CausesOfSurvivor(Context& context,
                                                                     AttestationNumber survivor) {
  RETURN_IF_ERROR(context.OpenVault());
  Omittable<std::vector<std::string>> causes;
  ASSIGN_OR_RETURN(const auto id, context.vault().records().ByAttestation(survivor));
  if (!id) return causes;
  ASSIGN_OR_RETURN(const std::vector<std::string> names, office::VisibleCauses(context.vault(), *id));
  if (!names.empty()) causes = names;
  return causes;
}

// An expired record has no words left. It is named alone, by its attestation or its whole number.
absl::StatusOr<std::vector<office::Version>> SelectExpired(office::Vault& vault,
                                                           const RecordSelector& choice) {
  if (choice.attestation.size() == 1) {
    const absl::StatusOr<office::Version> version = office::VersionOf(vault, choice.attestation[0]);
    if (version.ok() && office::IsExpired(*version)) return std::vector{*version};
  }
  const std::string words = fmt::to_string(fmt::join(choice.words, " "));
  const auto named = office::Offices(vault).Find(words.substr(0, words.find(':')));
  const auto number = identity::RegisterNumberInParts(office::WithoutOffice(words));
  const bool has_office = office::WithoutOffice(words) != words;
  std::vector<uint64_t> keys;
  for (const identity::RecordType* const type : identity::AllIssuedTypes()) {
    if (number.ok() && (!has_office || named.ok()) && (choice.type.empty() || choice.type == type->name))
      keys.push_back(vault.hashes().NumberKey(*type, *number, has_office ? named->id : vault.log().office()));
  }
  return office::FindExpired(vault, keys);
}

absl::StatusOr<std::vector<RecordId>> SelectToChange(Context& context, const RecordSelector& choice,
                                                     Act act) {
  RETURN_IF_ERROR(context.OpenVault());
  absl::StatusOr<std::vector<RecordId>> kept;
  if (act == Act::kRevoke || act == Act::kErase) {
    kept = choice.SelectEach(context);
  } else if (const absl::StatusOr<RecordId> one = choice.SelectOne(context); one.ok()) {
    return std::vector{*one};
  } else {
    kept = one.status();
  }
  if (!absl::IsNotFound(kept.status())) return kept;
  ASSIGN_OR_RETURN(const std::vector<office::Version> expired, SelectExpired(context.vault(), choice));
  if (expired.empty()) return kept;
  for (const office::Version& version : expired)
    context.options().note("The retention has ended for the record with attestation " +
                           AttestationText(version));
  if (expired.size() == 1) return IdsIn(expired);
  return absl::FailedPreconditionError(
      "several expired records had this number: give --type or --attestation");
}

// It also finds a replaced version, so that the check of the revision can say what has happened.
absl::StatusOr<std::vector<RecordId>> SelectNamedVersion(Context& context, AttestationNumber attestation) {
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const office::Version version, office::VersionOf(context.vault(), attestation));
  return std::vector{version.id};
}

// The record that the call has named may be replaced or erased by now, so this comes before it is selected.
absl::StatusOr<std::optional<ChangeReply>> FinishStoredAct(Context& context, const ChangeRequest& request,
                                                           Act act) {
  const std::optional<office::KeyedCall>& call = context.options().keyed_call;
  if (!call) return std::nullopt;
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(const std::optional<office::KeyedAct> stored,
                   office::KeyedActs(context.vault()).Find(*call));
  if (!stored) return std::nullopt;
  std::optional<office::RecordOutcome> first;
  RETURN_IF_ERROR(context.WithTurn([&](office::Registrar& registrar, office::Vault& vault) -> absl::Status {
    RETURN_IF_ERROR(office::Executor(registrar).FinishPending().status());
    ASSIGN_OR_RETURN(first, office::FindStoredOutcome(vault, call));
    return absl::OkStatus();
  }));
  if (!first) return std::nullopt;  // The ledger has refused its batch.
  office::ChangeOutcome outcome{request.attestation};
  if (act == Act::kReissue) outcome.successor = first->attestation;
  RETURN_IF_ERROR(context.OpenVault());
  ASSIGN_OR_RETURN(office::Suspension suspension, office::SuspensionOf(context.vault(), stored->record));
  outcome.causes = std::move(suspension.causes);
  ChangeReply reply = ReplyToChange(context, act, outcome);
  reply.repeated = true;
  return reply;
}

absl::StatusOr<ChangeReply> ChangeSelected(Context& context, const ChangeRequest& request,
                                           office::RecordChange change,
                                           std::optional<AttestationNumber> survivor = {}) {
  ASSIGN_OR_RETURN(std::optional<ChangeReply> repeated, FinishStoredAct(context, request, change.act));
  if (repeated) return *std::move(repeated);
  change.revision = request.revision;
  change.call = context.options().keyed_call;
  const bool is_queued = request.yes && !survivor && context.connections().queue() != nullptr;
  if (!is_queued) {
    RETURN_IF_ERROR(context.OpenRegistrar());
    RETURN_IF_ERROR(office::BeginChange(context.registrar(), context.vault(), change.act));
  }
  ASSIGN_OR_RETURN(change.ids, request.revision && request.attestation.size() == 1
                                   ? SelectNamedVersion(context, request.attestation[0])
                                   : SelectToChange(context, request, change.act));
  if (is_queued) {
    office::RecordMutation mutation(change);
    RETURN_IF_ERROR(context.Submit(mutation));
    return ReplyToChange(context, change.act, mutation.outcome());
  }
  // An erased record should leave no number in a job's output.
  const std::string named =
      request.preview && change.act != Act::kErase ? RegisterNumbersOf(context.vault(), change.ids) : "";
  ASSIGN_OR_RETURN(const auto ask, QuestionBeforeChange(context, change.act, change.ids, request));
  ASSIGN_OR_RETURN(const office::ChangeOutcome outcome,
                   survivor ? office::RevokeAsDuplicates(context.registrar(), context.vault(), change.ids,
                                                         *survivor, request.revision, ask)
                            : office::ChangeRecords(context.registrar(), context.vault(), change, ask));
  ChangeReply reply = ReplyToChange(context, change.act, outcome);
  reply.record = named;
  if (survivor && !reply.causes) reply.causes = CausesOfSurvivor(context, *survivor).value_or(reply.causes);
  return reply;
}

absl::StatusOr<RestrictRecord::Reply> RestrictSelected(Context& context, const RecordSelector& selector,
                                                       bool restricted, std::optional<uint64_t> revision) {
  // With the turn to sign, no correction can replace the record meanwhile.
  RETURN_IF_ERROR(context.OpenRegistrar());
  const std::optional<office::KeyedCall>& call = context.options().keyed_call;
  ASSIGN_OR_RETURN(const auto stored, office::FindStoredOutcome(context.vault(), call));
  if (stored) return RestrictRecord::Reply{restricted, stored->attestation, {}, true};
  ASSIGN_OR_RETURN(const RecordId id, selector.SelectOne(context));
  ASSIGN_OR_RETURN(const office::Version version, context.vault().records().Get(id));
  ASSIGN_OR_RETURN(const RecordId newest, context.vault().records().NewestVersionOf(id));
  RETURN_IF_ERROR(context.vault().records().CheckMayChange(newest));
  RETURN_IF_ERROR(
      office::CheckRevision(context.vault(), restricted ? Act::kRestrict : Act::kUnrestrict, {id}, revision));
  if (restricted)
    RETURN_IF_ERROR(office::AskBeforeLapse(context.vault(), office::Intent::Of(Act::kRestrict, {newest})));
  std::optional<office::KeyedAct> keyed;
  if (call) keyed = office::KeyedActs(context.vault()).Of(*call, 0, id);
  RETURN_IF_ERROR(office::RestrictRecord(context.vault(), id, restricted, keyed));
  ASSIGN_OR_RETURN(auto found_by, office::LookUpsThatFind(context.vault(), context.registrar(), newest));
  if (!restricted) office::TagWhatIsDue(context.vault(), context.registrar());
  return RestrictRecord::Reply{restricted, version.attestation, std::move(found_by)};
}

std::vector<std::string> WithGregorianYears(std::vector<std::string> settings) {
  for (std::string& setting : settings) {
    const std::string name = setting.substr(0, setting.find('=') + 1);
    if (name.ends_with("_date="))
      setting.replace(name.size(), std::string::npos, InGregorianYears(setting.substr(name.size())));
  }
  return settings;
}

}  // namespace

absl::StatusOr<FormCheck> CheckCorrection::Run(Context& context) const {
  ASSIGN_OR_RETURN(const RecordId selected, SelectOne(context));
  ASSIGN_OR_RETURN(const RecordView view,
                   to_correct ? context.ViewToCorrect(selected) : context.View(selected));
  const auto found = office::PreviewCorrection(context.vault(), {.act = Act::kCorrect,
                                                                 .ids = {selected},
                                                                 .settings = WithGregorianYears(set),
                                                                 .accepted_doubts = accept_doubts});
  const std::string error(found.status().message()), attribute = error.substr(0, error.find(':'));
  if (absl::IsInvalidArgument(found.status()) && identity::FindSlot(*view.record.type, attribute) != nullptr)
    return FormCheck{.refusals = {{attribute, ReasonOf(found.status()), error}}};
  RETURN_IF_ERROR(found.status());
  office::CheckedRecord checked;
  checked.record = found->next.record;
  checked.outcome.warnings = WarningsOfChange(found->outcome);
  office::RefuseForDoubts(found->admission.doubts, checked.outcome);
  if (found->admission.waits())
    checked.held = CaseOfRow({found->next.number, found->next.record}, {}, found->admission, {});
  ASSIGN_OR_RETURN(FormCheck check, DescribeCheck(context, checked));
  if (!found->outcome.leftovers.empty()) check.leftovers = found->outcome.leftovers;
  return check;
}

absl::StatusOr<ChangeReply> CorrectRecord::Run(Context& context) const {
  office::RecordChange change{.act = Act::kCorrect, .accepted_doubts = accept_doubts};
  if (adoption) change.adoption = office::Adoption::kLinked;
  if (unlinked) change.adoption = office::Adoption::kUnlinked;
  if (repeatable) return ChangeRepeatably(context, *this, change, attributes);
  if (set.empty()) return absl::InvalidArgumentError("--set is required");
  context.SaveIfApprovalNeeded(*this);
  change.settings = WithGregorianYears(set);
  change.is_decided_valid = decide == "valid";
  return ChangeSelected(context, *this, change);
}

absl::StatusOr<ChangeReply> ReissueRecord::Run(Context& context) const {
  context.SaveIfApprovalNeeded(*this);
  return ChangeSelected(context, *this, {.act = Act::kReissue, .is_decided_valid = decide == "valid"});
}

absl::StatusOr<ChangeReply> SuspendRecord::Run(Context& context) const {
  const office::RecordChange change{.act = Act::kSuspend, .reference = reference};
  if (repeatable) return ChangeRepeatably(context, *this, change);
  context.SaveIfApprovalNeeded(*this);
  return ChangeSelected(context, *this, change);
}

absl::StatusOr<ChangeReply> ReinstateRecord::Run(Context& context) const {
  const office::RecordChange change{.act = Act::kReinstate, .cause = cause, .reference = reference};
  if (repeatable) return ChangeRepeatably(context, *this, change);
  context.SaveIfApprovalNeeded(*this);
  return ChangeSelected(context, *this, change);
}

absl::StatusOr<ChangeReply> RevokeRecords::Run(Context& context) const {
  if (repeatable) return ChangeRepeatably(context, *this, {Act::kRevoke});
  context.SaveIfApprovalNeeded(*this);
  return ChangeSelected(context, *this, {Act::kRevoke});
}

absl::StatusOr<ChangeReply> EraseRecords::Run(Context& context) const {
  context.SaveIfApprovalNeeded(*this);
  return ChangeSelected(context, *this, {Act::kErase});
}

absl::StatusOr<ChangeReply> RevokeDuplicates::Run(Context& context) const {
  if (!survivor)
    return absl::InvalidArgumentError("survivor is missing: give the attestation that stays valid");
  context.SaveIfApprovalNeeded(*this);
  return ChangeSelected(context, *this, {Act::kRevoke}, survivor);
}

absl::StatusOr<RestrictRecord::Reply> RestrictRecord::Run(Context& context) const {
  return RestrictSelected(context, *this, true, revision);
}

absl::StatusOr<RestrictRecord::Reply> UnrestrictRecord::Run(Context& context) const {
  RETURN_IF_ERROR(context.Confirm(yes || !context.options().confirm, "All offices will see this record."));
  context.SaveIfApprovalNeeded(*this);
  return RestrictSelected(context, *this, false, revision);
}

absl::StatusOr<ChangeReply> ApproveAndChange(Context& context, uint64_t request, Act act,
                                             const std::vector<RecordId>& records, const ChangeRequest& how) {
  RETURN_IF_ERROR(context.OpenRegistrar());
  ASSIGN_OR_RETURN(const auto ask, QuestionBeforeChange(context, act, records, how));
  ASSIGN_OR_RETURN(const auto outcome,
                   office::ApproveChange(context.registrar(), context.vault(), request, ask));
  return ReplyToChange(context, act, outcome);
}

}  // namespace symbolon::app
