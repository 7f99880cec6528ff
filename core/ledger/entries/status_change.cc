#include "ledger/entries/status_change.h"

#include <cstring>
#include <limits>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/entries/signed_payload.h"

namespace symbolon::ledger {
namespace {

constexpr uint64_t kNoSuccessor = std::numeric_limits<uint64_t>::max();
constexpr size_t kChangeSize = 8 + 1 + 8;

StatusChange ReadChange(Reader& in) {
  StatusChange change;
  change.attestation_number = in.U64("attestation number");
  const uint8_t status = in.U8("new status");
  if (in.ok() && status > static_cast<uint8_t>(Status::kSuspended)) in.Fail("new status", "no such status");
  change.status = static_cast<Status>(status);
  const uint64_t successor = in.U64("successor");
  if (successor != kNoSuccessor) change.successor = successor;
  return change;
}

}  // namespace

std::string_view StatusName(Status status) {
  switch (status) {
    case Status::kValid:
      return "valid";
    case Status::kRevoked:
      return "revoked";
    case Status::kSuspended:
      return "suspended";
    case Status::kVoid:
      return "void";
  }
  return "unknown";
}

Bytes EncodeStatusTransaction(const StatusTransaction& transaction) {
  Writer out;
  WriteSigner(out.Label(labels::kStatus), transaction).U16(static_cast<uint16_t>(transaction.changes.size()));
  for (const StatusChange& change : transaction.changes) {
    out.U64(change.attestation_number)
        .U8(static_cast<uint8_t>(change.status))
        .U64(change.successor.value_or(kNoSuccessor));
  }
  return out.Take();
}

Bytes SignStatusTransaction(const StatusTransaction& transaction, const SigningKey& key) {
  return WithSignature(EncodeStatusTransaction(transaction), key);
}

absl::StatusOr<SignedStatusTransaction> DecodeSignedStatusTransaction(ByteView payload) {
  Reader in(payload, "status transaction");
  SignedStatusTransaction result;
  StatusTransaction& transaction = result.transaction;
  in.Label(labels::kStatus);
  ReadSigner(in, transaction);
  const uint16_t count = in.U16("changes");
  if (in.ok() && (count == 0 || count > kMaxStatusChanges))
    in.Fail("changes", "number of changes out of range");
  if (in.CanHold(count, kChangeSize, "changes")) transaction.changes.reserve(count);
  for (uint16_t i = 0; i < count && in.ok(); ++i) {
    StatusChange change = ReadChange(in);
    if (i > 0 && change.attestation_number <= transaction.changes.back().attestation_number) {
      in.Fail("changes", "not in strictly ascending order of attestation number");
    }
    transaction.changes.push_back(change);
  }
  RETURN_IF_ERROR(ReadSignature(in, payload, result));
  return result;
}

}  // namespace symbolon::ledger
