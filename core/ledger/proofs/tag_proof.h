#pragma once
// A tag proof: the issuer of an attestation says that it carries a look-up tag (docs/specification/formats.md section 10.6). Together with the
// attestation proof it needs no trust in the node that looked for the tag.

#include <absl/status/statusor.h>

#include <vector>

#include "base/bytes.h"
#include "ledger/entries/batch.h"
#include "ledger/proofs/attestation_proof.h"
#include "ledger/proofs/checked.h"
#include "ledger/proofs/receipt.h"
#include "ledger/proofs/trust.h"

namespace symbolon::ledger {

struct TagProof {
  std::vector<LookupTag> tags;   // all that this entry gives the attestation
  std::vector<Digest> tag_path;  // from them to the tag root
  Receipt receipt;               // of the batch, or of the transaction that gave it new tags
};

// Paths must have at most 255 hashes.
Bytes EncodeTagProof(const TagProof& proof);
absl::StatusOr<TagProof> DecodeTagProof(ByteView bytes);

// Verifies every part, and that this tag is one of them. `attestation` is what VerifyAttestation has found: anybody may put a
// tag on an attestation of their own, and only its issuer on this one.
Checked<HeadFacts> VerifyTag(const TagProof& proof, const LookupTag& tag, const AttestationFacts& attestation,
                             const Trust& trust, const HeadPolicy& policy = {});

}  // namespace symbolon::ledger
