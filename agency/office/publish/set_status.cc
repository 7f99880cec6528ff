#include "office/publish/set_status.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/status_change.h"
#include "office/vault/approvals.h"
#include "office/vault/office_log.h"

namespace symbolon::office {
namespace {

struct OwnChange {
  ledger::StatusChange change;
  uint64_t id = 0;
  std::optional<HeldRecord> revoked_in_register{};
};

absl::StatusOr<std::vector<OwnChange>> OwnChanges(Vault& vault,
                                                  const std::vector<ledger::StatusChange>& changes) {
  std::vector<OwnChange> own;
  for (const ledger::StatusChange& change : changes) {
    ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault.ByAttestation(change.attestation_number));
    if (!id) continue;
    own.push_back({change, *id});
    absl::StatusOr<HeldRecord> held = vault.Record(*id);
    if (absl::IsNotFound(held.status())) continue;  // erased
    RETURN_IF_ERROR(held.status());
    ASSIGN_OR_RETURN(const InRegister there, vault.StandingInRegister(*held->record.type, held->number));
    if (there == InRegister::kValid) continue;
    if (change.status == ledger::Status::kValid) {
      return absl::FailedPreconditionError(
          fmt::format("OpenCRVS has revoked the registration of attestation {}: reinstate it there",
                      change.attestation_number));
    }
    own.back().revoked_in_register = *std::move(held);
  }
  return own;
}

// One line of the log for each status.
absl::Status NoteOwnChanges(Vault& vault, const std::vector<OwnChange>& own) {
  std::vector<DueChange> revoked;
  std::vector<uint64_t> suspended, valid;
  for (const OwnChange& one : own) {
    if (one.change.status == ledger::Status::kRevoked) {
      revoked.push_back({one.id, one.change.attestation_number, std::nullopt});
      continue;
    }
    if (const std::optional<HeldRecord>& held = one.revoked_in_register) {
      RETURN_IF_ERROR(vault.SetStandingInRegister(*held->record.type, held->number,
                                                  InRegister::kRevokedAndSuspendedHere));
    }
    (one.change.status == ledger::Status::kSuspended ? suspended : valid).push_back(one.id);
  }
  RETURN_IF_ERROR(vault.SetDone(revoked));
  RETURN_IF_ERROR(vault.DecideSuspension(suspended, true));
  return vault.DecideSuspension(valid, false);
}

// The line comes before the transaction, so that no kill hides it, and it also counts attestations that the vault lacks.
absl::Status PermitAndAnnounce(Vault& vault, const std::vector<ledger::StatusChange>& changes,
                               const std::vector<OwnChange>& own) {
  Intent intent;
  for (const ledger::StatusChange& change : changes) {
    intent.act = change.status == ledger::Status::kRevoked     ? Act::kRevoke
                 : change.status == ledger::Status::kSuspended ? Act::kSuspend
                                                               : Act::kReinstate;
    ++intent.counts[intent.act];
    intent.shown.push_back(
        fmt::format("attestation {}: {}{}", change.attestation_number, ledger::StatusName(change.status),
                    change.successor ? fmt::format(", replaced by {}", *change.successor) : ""));
  }
  std::vector<uint64_t> ids;
  ids.reserve(own.size());
  for (const OwnChange& one : own) ids.push_back(one.id);
  intent.records = IdRanges::Of(std::move(ids));
  RETURN_IF_ERROR(Approvals(vault, NowMs()).Permit(intent));
  return vault.log().Note({Act::kSubmit, intent.records, intent.CountsText()});
}

// Those that the ledger has, whoever has sent them.
absl::StatusOr<std::vector<OwnChange>> OnLedger(api::Client& client, std::vector<OwnChange> own) {
  std::vector<uint64_t> numbers;
  numbers.reserve(own.size());
  for (const OwnChange& one : own) numbers.push_back(one.change.attestation_number);
  api::AsOf as_of;
  ASSIGN_OR_RETURN(const std::vector<api::AttestationStatus> now,
                   client.GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, &as_of));
  std::vector<OwnChange> there;
  for (size_t i = 0; i < own.size(); ++i) {
    if (now[i] == static_cast<api::AttestationStatus>(own[i].change.status))
      there.push_back(std::move(own[i]));
  }
  return there;
}

}  // namespace

absl::StatusOr<api::Submitted> SetStatus(Registrar& registrar, Vault& vault,
                                         const std::vector<ledger::StatusChange>& changes) {
  RETURN_IF_ERROR(registrar.Finish().status());
  ASSIGN_OR_RETURN(std::vector<OwnChange> own, OwnChanges(vault, changes));
  RETURN_IF_ERROR(PermitAndAnnounce(vault, changes, own));
  // The ledger first: a decision in the vault would be carried out later, even if this transaction is refused.
  absl::StatusOr<api::Submitted> sent =
      SubmitStatusChange(registrar.profile(), registrar.client(), registrar.trust(), changes);
  if (!sent.ok() && !own.empty()) {
    auto there = OnLedger(registrar.client(), std::move(own));
    if (!there.ok()) return sent;
    own = *std::move(there);
  }
  RETURN_IF_ERROR(NoteOwnChanges(vault, own));
  if (sent.ok()) RETURN_IF_ERROR(vault.CountTransaction());
  return sent;
}

}  // namespace symbolon::office
