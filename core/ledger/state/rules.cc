#include "ledger/state/rules.h"

#include "ledger/entries/record_types.h"

namespace symbolon::ledger {

Verdict JudgeSigned(const Registry& registry, const Digest& network, const SignedPart& part, uint64_t index,
                    SignatureMemo* memo) {
  if (part.network != network) return Verdict::kWrongNetwork;
  const Agency* agency = registry.FindAgency(part.issuer);
  if (agency == nullptr) return Verdict::kUnknownIssuer;
  const BatchKey* key = agency->FindBatchKey(part.key_id);
  if (key == nullptr) return Verdict::kUnknownKey;
  if (!key->IsValidAt(index)) return Verdict::kKeyNotValid;
  const bool good = VerifySignatureOnce(memo, key->key, part.signed_bytes, part.signature);
  return good ? Verdict::kAccepted : Verdict::kBadSignature;
}

Verdict JudgeBatch(const Registry& registry, const BatchHeader& batch, uint32_t attestation_count,
                   uint64_t time_ms) {
  if (batch.count != attestation_count) return Verdict::kCountMismatch;
  if (!FindRecordType(batch.record_type, batch.version).has_value()) return Verdict::kUnknownRecordType;
  if (!registry.MayIssue(batch.issuer, batch.record_type)) return Verdict::kRecordTypeNotAllowed;
  if (batch.issue_time_s % registry.issue_time_granularity_s != 0) return Verdict::kIssueTimeNotOnGrid;
  if (batch.issue_time_s > time_ms / 1000) return Verdict::kIssueTimeInFuture;
  return Verdict::kAccepted;
}

}  // namespace symbolon::ledger
