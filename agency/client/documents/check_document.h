#pragma once
// A verifier's check of the documents that offices issue for others' software: credentials (sd_jwt_vc.h) and seals (vds_nc.h).
// The answer is that of a presentation.

#include "client/documents/status_list.h"
#include "identity/verify_presentation.h"
#include "ledger/proofs/trust.h"

namespace symbolon::documents {

// Whether a text looks like one of them. It may still be damaged.
bool IsDocument(ByteView text);
bool IsCredential(ByteView text);

// For whom, and on which occasion, the key of a credential's holder must have signed.
struct KeyBinding {
  std::string audience;
  std::string nonce;
};

struct SignedDocument {
  // A genuine document has facts without a status. Those of an eVisa of this network name its attestation.
  identity::PresentationResult result;
  StatusReference status{};
  SignerNotes notes{};
};
// Judges all but the status, and whether the signer is revoked. It has no side effects. A document of others (foreign.h)
// gets kWrongNetwork, or kSealNotChecked if it is another kind of seal.
SignedDocument ReadDocument(ByteView text, const ledger::Trust& trust, uint64_t now_ms,
                            const KeyBinding* binding = nullptr);

}  // namespace symbolon::documents
