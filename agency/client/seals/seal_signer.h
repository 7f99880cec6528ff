#pragma once
// Checks that a state has signed a binary seal (ICAO Doc 9303-13, appendix D).

#include "client/documents/chip/document_signer.h"
#include "client/seals/binary_seal.h"

namespace symbolon::seals {

struct SealSigner {
  enum class Signature : uint8_t { kNotChecked, kAltered, kValid };
  // kValid only means that the signature verifies. `check` says whether the signer is trusted.
  Signature signature = Signature::kNotChecked;
  documents::DocumentSignerCheck check{};
};

// Verifies the seal's signature and signer. The signer's certificate is taken from `store`, because a seal does not
// contain it. The signer must belong to the state in the header. `document_code` comes from the machine-readable zone
// in the seal, such as "VC", and may be empty.
SealSigner CheckSealSigner(const SealHeader& header, const SealBody& body, const std::string& document_code,
                           const documents::CscaStore& store, uint64_t now_ms);

// Returns the header's state in three letters.
std::string StateOf(const SealHeader& header);

}  // namespace symbolon::seals
