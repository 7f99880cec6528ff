#pragma once
// Checks that a state has signed a binary seal (ICAO Doc 9303-13, appendix D).

#include "client/documents/chip/document_signer.h"
#include "client/seals/binary_seal.h"

namespace symbolon::seals {

struct SealSigner {
  enum class Signature : uint8_t { kNotChecked, kAltered, kValid };
  Signature signature =
      Signature::kNotChecked;  // A valid one may be anybody's, unless `check` trusts the signer.
  documents::DocumentSignerCheck check{};
};

// Finds the signer's certificate in the store, because a seal does not contain it. The signer must be of the state that the
// header names. `document_code` is that of the sealed zone, such as "VC", or empty.
SealSigner CheckSealSigner(const SealHeader& header, const SealBody& body, const std::string& document_code,
                           const documents::CscaStore& store, uint64_t now_ms);

// Returns the header's state in three letters.
std::string StateOf(const SealHeader& header);

}  // namespace symbolon::seals
