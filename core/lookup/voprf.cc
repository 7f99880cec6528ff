#include "lookup/voprf.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "base/status_macros.h"

namespace symbolon::lookup {
namespace {

// One proof may be for many elements, but in the RFC the factor of an element (`di` of ComputeComposites) does not depend
// on the other elements. So an issuer can try many wrong answers for each, and search for a combination whose errors
// cancel out. This is the generalized birthday problem. It takes 2^126 steps for up to three elements, as many as it takes
// to find the key; 2^84 for four, 2^50 for sixteen, and minutes on one computer for 65,535.
static_assert(kElementsInProof < 4);

size_t ProofCount(size_t elements) {
  return (elements + kElementsInProof - 1) / kElementsInProof;
}

// The elements of the i-th proof.
std::span<const Element> InProof(size_t i, std::span<const Element> elements) {
  const auto rest = elements.subspan(i * kElementsInProof);
  return rest.first(std::min(kElementsInProof, rest.size()));
}

absl::StatusOr<Element> MultipliedInput(const Scalar& scalar, ByteView input) {
  if (input.size() > 0xffff)
    return absl::InvalidArgumentError("the input of a look-up is longer than 65,535 bytes");
  return ScalarMult(scalar, HashToGroup(input));
}

// The end of the RFC's Finalize and Evaluate, and from their output the tag.
Digest Tag(ByteView input, const Element& unblinded_element, Digest* trait_key) {
  const Bytes input_size = Writer().U16(static_cast<uint16_t>(input.size())).Take();
  const Bytes rest = Writer().Vec16(View(unblinded_element)).Raw("Finalize").Take();
  const Secret<64> output = Hash({input_size, input, rest});
  if (trait_key != nullptr)
    *trait_key = Sha256({Writer().Label(labels::kLookupTag).bytes(), "traits", output.view()});
  return Sha256({Writer().Label(labels::kLookupTag).bytes(), output.view()});
}

}  // namespace

KeyPair DeriveKeyPair(const Secret<32>& seed, ByteView info) {
  KeyPair key;
  for (uint8_t counter = 0; sodium_is_zero(key.secret_key.data(), key.secret_key.size()) == 1; ++counter) {
    key.secret_key = HashToScalar({seed.view(), Writer().Vec16(info).U8(counter).bytes()}, "DeriveKeyPair");
  }
  key.public_key = ScalarMultGen(key.secret_key);
  return key;
}

Bytes KeyInfo(const KeyUse& use) {
  return Writer().Vec8(use.issuer).U16(use.record_type).U16(use.profile).U32(use.epoch).Take();
}

absl::StatusOr<KeyPair> FindKeyPair(std::span<const Secret<32>> seeds, const KeyUse& use,
                                    const Element& public_key) {
  for (const Secret<32>& seed : seeds) {
    KeyPair key = DeriveKeyPair(seed, KeyInfo(use));
    if (key.public_key == public_key) return key;
  }
  return absl::NotFoundError(
      fmt::format("the look-up key of {} for record type {}, profile {} and epoch {} comes from another seed",
                  use.issuer, use.record_type, use.profile, use.epoch));
}

Blinded::~Blinded() {
  for (Bytes& input : inputs) sodium_memzero(input.data(), input.size());
}

absl::StatusOr<Blinded> Blind(std::vector<Bytes> inputs) {
  Blinded blinded;
  blinded.inputs = std::move(inputs);
  for (const Bytes& input : blinded.inputs) {
    blinded.blinds.push_back(RandomScalar());
    ASSIGN_OR_RETURN(const Element element, MultipliedInput(blinded.blinds.back(), input));
    blinded.elements.push_back(element);
  }
  return blinded;
}

absl::StatusOr<Evaluation> BlindEvaluate(const KeyPair& key, std::span<const Element> blinded_elements) {
  if (blinded_elements.empty() || blinded_elements.size() > kMaxElements) {
    return absl::InvalidArgumentError(fmt::format("a look-up must have 1 to {} blinded elements, not {}",
                                                  kMaxElements, blinded_elements.size()));
  }
  Evaluation evaluation;
  for (const Element& element : blinded_elements) {
    const auto evaluated = ScalarMult(key.secret_key, element);
    if (!evaluated.ok()) {
      return Annotate(evaluated.status(), fmt::format("blinded element {}", evaluation.elements.size() + 1));
    }
    evaluation.elements.push_back(*evaluated);
  }
  for (size_t i = 0; i < ProofCount(blinded_elements.size()); ++i) {
    ASSIGN_OR_RETURN(const Proof proof,
                     GenerateProof(key.secret_key, key.public_key, InProof(i, blinded_elements),
                                   InProof(i, evaluation.elements)));
    evaluation.proofs.push_back(proof);
  }
  return evaluation;
}

absl::StatusOr<std::vector<Digest>> Finalize(const Blinded& blinded, const Evaluation& evaluation,
                                             const Element& public_key, std::vector<Digest>* trait_keys) {
  const size_t count = blinded.elements.size();
  if (evaluation.elements.size() != count || evaluation.proofs.size() != ProofCount(count)) {
    return absl::DataLossError("the answer to the look-up has more or fewer parts than the question");
  }
  for (size_t i = 0; i < evaluation.proofs.size(); ++i) {
    const absl::Status verified = VerifyProof(public_key, InProof(i, blinded.elements),
                                              InProof(i, evaluation.elements), evaluation.proofs[i]);
    if (!verified.ok()) {
      return absl::DataLossError(
          fmt::format("the answer to the look-up does not prove that the issuer's registered key was used "
                      "({}): do not rely on it",
                      std::string(verified.message())));
    }
  }
  std::vector<Digest> tags;
  for (size_t i = 0; i < count; ++i) {
    Scalar inverse;
    crypto_core_ristretto255_scalar_invert(inverse.data(), blinded.blinds[i].data());
    ASSIGN_OR_RETURN(const Element unblinded, ScalarMult(inverse, evaluation.elements[i]));
    tags.push_back(
        Tag(blinded.inputs[i], unblinded, trait_keys == nullptr ? nullptr : &trait_keys->emplace_back()));
  }
  return tags;
}

absl::StatusOr<Digest> TagOf(const KeyPair& key, ByteView input, Digest* trait_key) {
  ASSIGN_OR_RETURN(const Element evaluated, MultipliedInput(key.secret_key, input));
  return Tag(input, evaluated, trait_key);
}

Digest TraitTag(const Digest& trait_key, ByteView trait) {
  return Sha256({View(trait_key), trait});
}

}  // namespace symbolon::lookup
