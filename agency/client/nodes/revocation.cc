#include "client/nodes/revocation.h"

#include "base/status_macros.h"
#include "client/nodes/any_node.h"
#include "ledger/entries/status_change.h"
#include "ledger/proofs/receipt.h"

namespace symbolon {

std::optional<Revocation> ReadRevocation(ByteView receipt, const ledger::Trust& trust,
                                         const std::string& issuer, uint64_t attestation_number) {
  const auto read = ledger::DecodeReceipt(receipt);
  if (!read.ok()) return std::nullopt;
  const auto proved = ledger::VerifyReceipt(*read, trust);
  if (!proved.ok() || proved->entry.kind != ledger::Kind::kStatus) return std::nullopt;
  const auto transaction = ledger::DecodeSignedStatusTransaction(proved->entry.payload);
  if (!transaction.ok() || transaction->transaction.issuer != issuer) return std::nullopt;
  for (const ledger::StatusChange& change : transaction->transaction.changes) {
    if (change.attestation_number == attestation_number && change.status == ledger::Status::kRevoked) {
      return Revocation{proved->entry.time_ms, change.successor};
    }
  }
  return std::nullopt;
}

// It ends: the ledger takes no revoked attestation as a successor.
absl::StatusOr<NewestVersion> FollowSuccessors(api::Client& client, const ledger::Trust& trust,
                                               const std::string& issuer, uint64_t attestation_number,
                                               api::Freshness freshness, bool avoids_issuer) {
  for (std::optional<uint64_t> first;;) {
    ASSIGN_OR_RETURN(const api::Verified answer,
                     VerifyOutside(client, avoids_issuer ? issuer : "", attestation_number, freshness));
    if (answer.status > api::AttestationStatus::kSuspended)
      return absl::UnavailableError("the node lags behind");
    const auto revocation = ReadRevocation(answer.revocation, trust, issuer, attestation_number);
    if (!revocation || !revocation->successor)
      return NewestVersion{attestation_number, static_cast<ledger::Status>(answer.status), first};
    attestation_number = *revocation->successor;
    first = first.value_or(attestation_number);
  }
}

}  // namespace symbolon
