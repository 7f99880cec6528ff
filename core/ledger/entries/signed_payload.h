#pragma once
// Encodes the fields of every issuer's transaction: network, issuer, key id, sequence, and the final signature.

#include <absl/status/status.h>

#include <cstring>

#include "base/ed25519.h"
#include "base/encoding.h"

namespace symbolon::ledger {

template <typename Transaction>
Writer& WriteSigner(Writer& out, const Transaction& transaction) {
  return out.Fixed(transaction.network)
      .Vec8(transaction.issuer)
      .U32(transaction.key_id)
      .U64(transaction.sequence);
}

template <typename Transaction>
void ReadSigner(Reader& in, Transaction& transaction) {
  transaction.network = in.Fixed32("network");
  transaction.issuer = in.Vec8("issuer");
  transaction.key_id = in.U32("key id");
  if (in.ok() && transaction.key_id == 0) in.Fail("key id", "key ids begin with 1");
  transaction.sequence = in.U64("sequence");
  if (in.ok() && transaction.sequence == 0) in.Fail("sequence", "sequences begin with 1");
}

// Returns `bytes` followed by their signature.
inline Bytes WithSignature(Bytes bytes, const SigningKey& key) {
  const Signature signature = key.Sign(bytes);
  bytes.append(View(signature));
  return bytes;
}

// Reads the final signature. `in` reads `payload`, and must be just past the signed bytes. Returns the reader's first
// error.
template <typename Signed>
absl::Status ReadSignature(Reader& in, ByteView payload, Signed& result) {
  result.signed_bytes = payload.substr(0, payload.size() - in.remaining());
  const ByteView signature = in.Raw(result.signature.size(), "signature");
  absl::Status end = in.ExpectEnd();
  if (end.ok()) std::memcpy(result.signature.data(), signature.data(), result.signature.size());
  return end;
}

}  // namespace symbolon::ledger
