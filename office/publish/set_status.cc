#include "office/publish/set_status.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "client/status_change.h"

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

absl::Status NoteOwnChange(Vault& vault, const OwnChange& own) {
  const uint64_t number = own.change.attestation_number;
  if (own.change.status == ledger::Status::kRevoked) return vault.SetDone({{own.id, number, std::nullopt}});
  if (const std::optional<HeldRecord>& held = own.revoked_in_register) {
    RETURN_IF_ERROR(
        vault.SetStandingInRegister(*held->record.type, held->number, InRegister::kRevokedAndSuspendedHere));
  }
  return vault.SetSuspended(number, own.change.status == ledger::Status::kSuspended);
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
  // The ledger first: a decision in the vault would be carried out later, even if this transaction is refused.
  absl::StatusOr<api::Submitted> sent =
      SubmitStatusChange(registrar.profile(), registrar.client(), registrar.trust(), changes);
  if (!sent.ok() && !own.empty()) {
    auto there = OnLedger(registrar.client(), std::move(own));
    if (!there.ok()) return sent;
    own = *std::move(there);
  }
  for (const OwnChange& one : own) RETURN_IF_ERROR(NoteOwnChange(vault, one));
  if (sent.ok()) RETURN_IF_ERROR(vault.CountTransaction());
  return sent;
}

}  // namespace symbolon::office
