#include "ledger/proofs/head.h"

#include <cstdlib>
#include <cstring>

#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/proofs/verified_signatures.h"

namespace symbolon::ledger {
namespace {

constexpr size_t kSignatureSize = 8 + 8 + 64;

Bytes SignedBytes(ByteView head, uint64_t time_ms) {
  return Writer().Raw(head).U64(time_ms).Take();
}

}  // namespace

void WriteSignatures(const std::vector<HeadSignature>& signatures, Writer& out) {
  if (signatures.size() > 0xff) std::abort();  // there are at most 128 nodes
  out.U8(static_cast<uint8_t>(signatures.size()));
  for (const HeadSignature& item : signatures) out.U64(item.node).U64(item.time_ms).Raw(View(item.signature));
}

std::vector<HeadSignature> ReadSignatures(Reader& in) {
  std::vector<HeadSignature> signatures;
  const uint8_t count = in.U8("signatures");
  if (in.CanHold(count, kSignatureSize, "signatures")) signatures.reserve(count);
  for (uint8_t i = 0; i < count && in.ok(); ++i) {
    HeadSignature item;
    item.node = in.U64("signer");
    item.time_ms = in.U64("time of a signature");
    const ByteView bytes = in.Raw(item.signature.size(), "signature");
    if (in.ok()) std::memcpy(item.signature.data(), bytes.data(), bytes.size());
    signatures.push_back(item);
  }
  return signatures;
}

Bytes EncodeHead(const Digest& network, const Head& head) {
  return Writer()
      .Label(labels::kHead)
      .Fixed(network)
      .U64(head.size)
      .Fixed(head.ledger_root)
      .Fixed(head.status_root)
      .U64(head.status_count)
      .U64(head.voters_index)
      .Fixed(head.voters_digest)
      .Fixed(head.registry_digest)
      .Take();
}

HeadSignature SignHead(ByteView head, uint64_t node, uint64_t time_ms, const SigningKey& log_key) {
  return {node, time_ms, log_key.Sign(SignedBytes(head, time_ms))};
}

bool VerifyHeadSignature(ByteView head, const HeadSignature& signature, const PublicKey& log_key) {
  // Statements are signed in the same way. But each is about one person, and comes once.
  SignatureMemo* const memo = head.starts_with(labels::kHead) ? &VerifiedSignatures() : nullptr;
  return VerifySignatureOnce(memo, log_key, SignedBytes(head, signature.time_ms), signature.signature);
}

Bytes EncodeSignedHead(const Digest& network, const SignedHead& signed_head) {
  Writer out;
  out.Raw(EncodeHead(network, signed_head.head));
  WriteSignatures(signed_head.signatures, out);
  return out.Take();
}

absl::StatusOr<SignedHead> DecodeSignedHead(ByteView bytes, const Digest& network) {
  Reader in(bytes, "signed head");
  SignedHead out;
  in.Label(labels::kHead);
  if (in.Fixed32("network") != network) in.Fail("network", "is another network's");
  out.head.size = in.U64("size");
  out.head.ledger_root = in.Fixed32("ledger root");
  out.head.status_root = in.Fixed32("status root");
  out.head.status_count = in.U64("status count");
  out.head.voters_index = in.U64("voters index");
  out.head.voters_digest = in.Fixed32("voters digest");
  out.head.registry_digest = in.Fixed32("registry digest");
  out.signatures = ReadSignatures(in);
  RETURN_IF_ERROR(in.ExpectEnd());
  return out;
}

void WriteShortHead(const SignedHead& signed_head, Writer& out) {
  const Head& head = signed_head.head;
  out.U64(head.size).U64(head.status_count).U64(head.voters_index).Fixed(head.registry_digest);
  WriteSignatures(signed_head.signatures, out);
}

SignedHead ReadShortHead(Reader& in) {
  SignedHead out;
  out.head.size = in.U64("size of the head");
  out.head.status_count = in.U64("status count");
  out.head.voters_index = in.U64("voters index");
  out.head.registry_digest = in.Fixed32("registry digest");
  out.signatures = ReadSignatures(in);
  return out;
}

}  // namespace symbolon::ledger
