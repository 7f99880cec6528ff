#include "client/nodes/revocation.h"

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

}  // namespace symbolon
