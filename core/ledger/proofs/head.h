#pragma once
// A head describes the ledger right after one entry. The voters sign it with their log keys, and one signed head
// proves entries, status and members at that size (docs/specification/formats.md section 9). The leader names the size. The head is
// final when more than half of the voters have signed.

#include <absl/status/statusor.h>

#include <cstdint>
#include <vector>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "base/encoding.h"

namespace symbolon::ledger {

struct Head {
  uint64_t size = 0;  // of the ledger: the state is the one right after this entry
  Digest ledger_root{};
  Digest status_root{};
  uint64_t status_count = 0;
  uint64_t voters_index = 0;
  Digest voters_digest{};
  Digest registry_digest{};
  bool operator==(const Head&) const = default;
};

// The exact bytes that are signed, but for the time.
Bytes EncodeHead(const Digest& network, const Head& head);

struct HeadSignature {
  uint64_t node = 0;     // number
  uint64_t time_ms = 0;  // by the signer's clock
  Signature signature{};
  bool operator==(const HeadSignature&) const = default;
};

// Over a head's bytes and the time. What must be durable before is the caller's duty: a node never signs a smaller
// size after a larger one, nor two heads of one size.
HeadSignature SignHead(ByteView head, uint64_t node, uint64_t time_ms, const SigningKey& log_key);
bool VerifyHeadSignature(ByteView head, const HeadSignature& signature, const PublicKey& log_key);

// As they stand behind what they sign. Read in any order: an order that is wrong has a reason of its own (Trust::VerifyHead).
void WriteSignatures(const std::vector<HeadSignature>& signatures, Writer& out);
std::vector<HeadSignature> ReadSignatures(Reader& in);

struct SignedHead {
  Head head;
  std::vector<HeadSignature> signatures;  // strictly ascending by node
  bool operator==(const SignedHead&) const = default;
};

// The whole head with its signatures: what nodes send each other, and what exports and trust bundles hold.
Bytes EncodeSignedHead(const Digest& network, const SignedHead& signed_head);
// InvalidArgument unless the bytes are exactly one signed head of that network. Does not verify.
absl::StatusOr<SignedHead> DecodeSignedHead(ByteView bytes, const Digest& network);

// The short form in receipts and proofs: without the network, the voters digest and the two roots, which the
// verifier computes. A receipt carries the status root separately. ReadShortHead leaves those fields empty.
void WriteShortHead(const SignedHead& signed_head, Writer& out);
SignedHead ReadShortHead(Reader& in);

}  // namespace symbolon::ledger
