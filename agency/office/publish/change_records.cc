#include "office/publish/change_records.h"

#include <fmt/format.h>

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/publish/by_hand.h"
#include "office/publish/correct.h"
#include "office/publish/known.h"
#include "office/vault/approvals.h"
#include "office/vault/office_log.h"

namespace symbolon::office {
namespace {

// Asks the person, and then the rules.
using MayChange = std::function<absl::Status(const ChangeOutcome&, const identity::Record*, const Intent&)>;

Intent IntentOf(const RecordChange& change) {
  Intent intent = Intent::Of(change.act, change.ids);
  intent.shown = change.settings;
  intent.is_whole = true;
  return intent;
}

absl::StatusOr<ChangeOutcome> EndVersions(Registrar& registrar, Vault& vault, const RecordChange& change,
                                          const MayChange& may) {
  const bool erase = change.act == Act::kErase;
  ChangeOutcome outcome;
  std::vector<uint64_t> valid, ended;
  for (const uint64_t id : change.ids) {
    ASSIGN_OR_RETURN(const Version version, vault.Get(id));
    const bool has_ended = version.standing == Standing::kEnded;
    if (has_ended && (!erase || version.erased)) {
      return WithReason(absl::FailedPreconditionError(
                            change.ids.size() == 1
                                ? "this record is revoked already"
                                : fmt::format("the record with attestation {} is revoked already; nothing "
                                              "was changed. Reject any request for it",
                                              version.attestation.value_or(0))),
                        "revoked");
    }
    (has_ended ? ended : valid).push_back(id);
    outcome.attestations.push_back(version.attestation.value_or(0));
  }
  Intent intent = IntentOf(change);
  intent.counts[Act::kRevoke] = valid.size();  // erasing revokes, too
  RETURN_IF_ERROR(may(outcome, nullptr, intent));
  if (!valid.empty()) {
    RETURN_IF_ERROR(vault.Decide(valid, erase ? Standing::kToErase : Standing::kToRevoke));
    const absl::Status told = registrar.TellDecisions();
    // The network does not let this office in, and may never do so again: nothing was revoked.
    if (absl::IsPermissionDenied(told) && !erase) RETURN_IF_ERROR(vault.Decide(valid, Standing::kValid));
    RETURN_IF_ERROR(told);
  }
  RETURN_IF_ERROR(vault.EraseEnded(ended));
  return outcome;
}

absl::StatusOr<ChangeOutcome> SuspendVersion(Registrar& registrar, Vault& vault, const RecordChange& change,
                                             const MayChange& may) {
  const uint64_t id = change.ids[0];
  ASSIGN_OR_RETURN(const Version version, vault.Get(id));
  if (!version.attestation || version.standing != Standing::kValid)
    return WithReason(absl::FailedPreconditionError("this record is revoked"), "revoked");
  ASSIGN_OR_RETURN(const HeldRecord held, vault.Record(id));
  const bool suspend = change.act == Act::kSuspend;
  ASSIGN_OR_RETURN(const InRegister noted, vault.StandingInRegister(*held.record.type, held.number));
  if (!suspend && noted == InRegister::kRevoked)
    return WithReason(
        absl::FailedPreconditionError("OpenCRVS has revoked this registration: reinstate it there"),
        "revoked_in_register");
  const bool revoked_there = noted != InRegister::kValid;
  const uint64_t attestation = *version.attestation;
  ChangeOutcome outcome{{attestation}, {}, suspend || revoked_there, revoked_there};
  RETURN_IF_ERROR(may(outcome, nullptr, IntentOf(change)));
  // The office and the register each lift only their own suspension.
  if (revoked_there) {
    RETURN_IF_ERROR(vault.log().Note({change.act, IdRanges::Span(id, 1), "revoked in the register"}));
    RETURN_IF_ERROR(
        vault.SetStandingInRegister(*held.record.type, held.number,
                                    suspend ? InRegister::kRevokedAndSuspendedHere : InRegister::kRevoked));
  } else {
    RETURN_IF_ERROR(vault.DecideSuspension({id}, suspend));
  }
  RETURN_IF_ERROR(registrar.ChangeStatus(
      {{attestation, outcome.suspended ? ledger::Status::kSuspended : ledger::Status::kValid,
        std::nullopt}}));
  return outcome;
}

absl::Status CheckNumberIsFree(Vault& vault, const HeldRecord& next, uint64_t own_id) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, vault.WithNumber(*next.record.type, next.number));
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const Version other, vault.Get(id));
    if (id == own_id || other.standing != Standing::kValid) continue;
    ASSIGN_OR_RETURN(const HeldRecord held, vault.Record(id));
    if (held.number != next.number) continue;
    return WithReason(
        absl::FailedPreconditionError(fmt::format("the record with attestation {} has this number already",
                                                  other.attestation.value_or(0))),
        "number_taken");
  }
  return absl::OkStatus();
}

// Publishes the record once more, in the place of the version that is there.
absl::StatusOr<ChangeOutcome> ReplaceVersion(Registrar& registrar, Vault& vault, const RecordChange& change,
                                             const MayChange& may) {
  const uint64_t id = change.ids[0];
  ASSIGN_OR_RETURN(const Version version, vault.Get(id));
  if (version.standing != Standing::kValid)
    return WithReason(
        absl::FailedPreconditionError("this record was revoked: publish it from the register with --again"),
        "revoked");
  ASSIGN_OR_RETURN(const HeldRecord held, vault.Record(id));
  ASSIGN_OR_RETURN(const InRegister in_register, vault.StandingInRegister(*held.record.type, held.number));
  if (in_register != InRegister::kValid)
    return WithReason(
        absl::FailedPreconditionError("OpenCRVS has revoked this registration: reinstate it there first"),
        "revoked_in_register");
  HeldRecord next{held.number, held.record, {}, id, Standing::kValid, held.by_hand};
  if (change.act == Act::kCorrect) {
    RETURN_IF_ERROR(SetAttributes(change.settings, next));
    if (next.record.values == held.record.values)
      return WithReason(
          absl::FailedPreconditionError("nothing was changed: the record has these values already"),
          "same_values");
    if (next.number != held.number) RETURN_IF_ERROR(CheckNumberIsFree(vault, next, id));
    NoteByHand(held, NowMs(), next);
  }
  ChangeOutcome outcome{{version.attestation.value_or(0)}};
  ASSIGN_OR_RETURN(outcome.suspended, vault.IsSuspended(outcome.attestations[0]));
  RETURN_IF_ERROR(may(outcome, &next.record, IntentOf(change)));
  ASSIGN_OR_RETURN(const uint64_t keep_until_ms, vault.KeepUntil(id));
  std::vector<HeldRecord> records;
  records.push_back(std::move(next));
  ASSIGN_OR_RETURN(const PublishedBatch batch, registrar.Attest(std::move(records), keep_until_ms));
  RETURN_IF_ERROR(registrar.TellDecisions());
  outcome.successor = batch.first_attestation;
  return outcome;
}

}  // namespace

absl::Status BeginChange(Registrar& registrar, Vault& vault, Act act) {
  const bool attests = act == Act::kCorrect || act == Act::kReissue;
  return attests ? BeginPublishing(registrar, vault).status() : registrar.Finish().status();
}

absl::StatusOr<ChangeOutcome> ChangeRecords(Registrar& registrar, Vault& vault, const RecordChange& change,
                                            const AskAboutChange& ask) {
  const auto may = [&](const ChangeOutcome& outcome, const identity::Record* next, const Intent& intent) {
    RETURN_IF_ERROR(ask(outcome, next));
    return Approvals(vault, NowMs()).Permit(intent);
  };
  const bool ends = change.act == Act::kRevoke || change.act == Act::kErase;
  if (change.ids.empty() || (!ends && change.ids.size() > 1))
    return absl::InvalidArgumentError("name one record");
  if (ends) return EndVersions(registrar, vault, change, may);
  if (change.act == Act::kSuspend || change.act == Act::kReinstate)
    return SuspendVersion(registrar, vault, change, may);
  return ReplaceVersion(registrar, vault, change, may);
}

absl::StatusOr<ChangeOutcome> ApproveChange(Registrar& registrar, Vault& vault, uint64_t request,
                                            const AskAboutChange& ask) {
  ASSIGN_OR_RETURN(const ApprovalRequest asked, Approvals(vault, NowMs()).Find(request));
  RETURN_IF_ERROR(BeginChange(registrar, vault, asked.intent.act));
  // Approved only when it can still be done.
  const auto approve = [&](const ChangeOutcome& outcome, const identity::Record* next) {
    RETURN_IF_ERROR(ask(outcome, next));
    RETURN_IF_ERROR(Approvals(vault, NowMs()).Approve(request));
    vault.log().ActAs(asked.asker);
    return vault.log().Explain(asked.why);
  };
  return ChangeRecords(registrar, vault,
                       {asked.intent.act, asked.intent.records.First(SIZE_MAX), asked.intent.shown}, approve);
}

}  // namespace symbolon::office
