#include "ledger/entries/tag_transaction.h"

#include "base/encoding.h"
#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/entries/signed_payload.h"

namespace symbolon::ledger {

Bytes EncodeTagTransaction(const TagTransaction& transaction) {
  Writer out;
  return WriteSigner(out.Label(labels::kTags), transaction)
      .U64(transaction.first_attestation_number)
      .U32(transaction.count)
      .Fixed(transaction.tag_root)
      .Take();
}

Bytes SignTagTransaction(const TagTransaction& transaction, const SigningKey& key) {
  return WithSignature(EncodeTagTransaction(transaction), key);
}

absl::StatusOr<SignedTagTransaction> DecodeSignedTagTransaction(ByteView payload) {
  Reader in(payload, "tag transaction");
  SignedTagTransaction result;
  TagTransaction& transaction = result.transaction;
  in.Label(labels::kTags);
  ReadSigner(in, transaction);
  transaction.first_attestation_number = in.U64("first attestation number");
  transaction.count = in.U32("count");
  if (in.ok() && (transaction.count == 0 || transaction.count > kMaxBatchCount)) {
    in.Fail("count", "out of range");
  }
  transaction.tag_root = in.Fixed32("tag root");
  RETURN_IF_ERROR(ReadSignature(in, payload, result));
  return result;
}

Verdict CheckTagBody(const TagTransaction& transaction, ByteView bytes, std::optional<TagLists>& tags) {
  Reader in(bytes, "tags");
  TagLists decoded = TagLists::Read(in, transaction.count);
  if (!in.ExpectEnd().ok()) return Verdict::kMalformedBody;
  if (TagRoot(decoded) != transaction.tag_root) return Verdict::kTagRootMismatch;
  tags = std::move(decoded);
  return Verdict::kAccepted;
}

}  // namespace symbolon::ledger
