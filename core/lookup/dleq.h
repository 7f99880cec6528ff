#pragma once
// Discrete logarithm equivalence proofs of RFC 9497 (section 2.2). They show that the issuer has used the key that
// belongs to its public key. The names are those of the RFC, and A is always the generator.

#include <span>

#include "lookup/ciphersuite.h"

namespace symbolon::lookup {

using Proof = std::array<uint8_t, 64>;  // c || s

// Proves that k * A = B, and k * C[i] = D[i] for each i. C and D have the same length, which is not 0.
absl::StatusOr<Proof> GenerateProof(const Scalar& k, const Element& B, std::span<const Element> C,
                                    std::span<const Element> D);

// InvalidArgument if the proof is wrong, and if it or one of the elements is not valid.
absl::Status VerifyProof(const Element& B, std::span<const Element> C, std::span<const Element> D,
                         const Proof& proof);

}  // namespace symbolon::lookup
