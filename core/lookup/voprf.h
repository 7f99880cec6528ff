#pragma once
// Blind look-up: the VOPRF of RFC 9497 (section 3.3.2) with ristretto255-SHA512. A desk asks for a person's look-up tag,
// and the issuer's node calculates it without learning for whom. The names are those of the RFC. Thread-safe.
//
//   desk: Blind -> the issuer's node: BlindEvaluate -> desk: Finalize
//
// docs/specification/formats.md section 15 has the bytes, and docs/specification/records.md section 2.9 the inputs.

#include <span>
#include <vector>

#include "lookup/dleq.h"

namespace symbolon::lookup {

inline constexpr size_t kMaxElements = 65'535;  // in a question
inline constexpr size_t kElementsInProof = 3;   // voprf.cc says why so few

struct KeyPair {
  Scalar secret_key;
  Element public_key{};
};

KeyPair DeriveKeyPair(const Secret<32>& seed, ByteView info);

// An issuer has a key for each record type, look-up profile and epoch.
struct KeyUse {
  std::string issuer;
  uint16_t record_type = 0;
  uint16_t profile = 0;
  uint32_t epoch = 0;
};
// The `info` with which this key is derived.
Bytes KeyInfo(const KeyUse& use);
// The key with this public key, which comes from one of the issuer's seeds. NotFound if it comes from none of them.
absl::StatusOr<KeyPair> FindKeyPair(std::span<const Secret<32>> seeds, const KeyUse& use,
                                    const Element& public_key);

// What a desk keeps until it has the answer. It sends only `elements`. The rest is personal or secret, and is wiped.
struct Blinded {
  Blinded() = default;
  Blinded(Blinded&&) = default;
  ~Blinded();

  std::vector<Bytes> inputs;
  std::vector<Scalar> blinds;
  std::vector<Element> elements;
};

absl::StatusOr<Blinded> Blind(std::vector<Bytes> inputs);

struct Evaluation {
  std::vector<Element> elements;  // in the order of the question
  std::vector<Proof> proofs;      // one for each kElementsInProof elements; the last one may be for fewer
};

// InvalidArgument if there are no elements or too many, or one is not valid.
absl::StatusOr<Evaluation> BlindEvaluate(const KeyPair& key, std::span<const Element> blinded_elements);

// The look-up tags of the inputs. DataLoss if the answer was not made with the secret key of `public_key`.
// `trait_keys` gets the key for each tag's TraitTag.
absl::StatusOr<std::vector<Digest>> Finalize(const Blinded& blinded, const Evaluation& evaluation,
                                             const Element& public_key,
                                             std::vector<Digest>* trait_keys = nullptr);

// The same tag for the issuer, who has the key and the input. This is the RFC's Evaluate.
absl::StatusOr<Digest> TagOf(const KeyPair& key, ByteView input, Digest* trait_key = nullptr);

// Returns a second tag that states a trait of the record. It looks random to all who only know the look-up tag.
Digest TraitTag(const Digest& trait_key, ByteView trait);

}  // namespace symbolon::lookup
