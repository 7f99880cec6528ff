#include "lookup/dleq.h"

#include <algorithm>
#include <vector>

#include "base/encoding.h"
#include "base/status_macros.h"

namespace symbolon::lookup {
namespace {

// The factors d of ComputeComposites.
std::vector<Scalar> CompositeFactors(const Element& B, std::span<const Element> C,
                                     std::span<const Element> D) {
  const Bytes seed_dst = "Seed-" + Bytes(kContextString);
  const Secret<64> seed = Hash({Writer().Vec16(View(B)).Vec16(seed_dst).bytes()});
  std::vector<Scalar> d;
  for (size_t i = 0; i < C.size(); ++i) {
    const Bytes transcript = Writer()
                                 .Vec16(seed.view())
                                 .U16(static_cast<uint16_t>(i))
                                 .Vec16(View(C[i]))
                                 .Vec16(View(D[i]))
                                 .Raw("Composite")
                                 .Take();
    d.push_back(HashToScalar({transcript}));
  }
  return d;
}

// The sum of factors[i] * elements[i].
absl::StatusOr<Element> Sum(std::span<const Scalar> factors, std::span<const Element> elements) {
  ASSIGN_OR_RETURN(Element sum, ScalarMult(factors[0], elements[0]));
  for (size_t i = 1; i < elements.size(); ++i) {
    ASSIGN_OR_RETURN(const Element product, ScalarMult(factors[i], elements[i]));
    sum = Add(sum, product);
  }
  return sum;
}

Scalar Challenge(const Element& B, const Element& M, const Element& Z, const Element& t2, const Element& t3) {
  Writer transcript;
  for (const Element& element : {B, M, Z, t2, t3}) transcript.Vec16(View(element));
  return HashToScalar({transcript.Raw("Challenge").bytes()});
}

}  // namespace

absl::StatusOr<Proof> GenerateProof(const Scalar& k, const Element& B, std::span<const Element> C,
                                    std::span<const Element> D) {
  ASSIGN_OR_RETURN(const Element M, Sum(CompositeFactors(B, C, D), C));
  ASSIGN_OR_RETURN(const Element Z, ScalarMult(k, M));
  const Scalar r = RandomScalar();
  const Element t2 = ScalarMultGen(r);
  ASSIGN_OR_RETURN(const Element t3, ScalarMult(r, M));
  const Scalar c = Challenge(B, M, Z, t2, t3);
  Scalar s;  // r - c * k
  crypto_core_ristretto255_scalar_mul(s.data(), c.data(), k.data());
  crypto_core_ristretto255_scalar_sub(s.data(), r.data(), s.data());
  Proof proof;
  std::copy_n(c.data(), c.size(), proof.begin());
  std::copy_n(s.data(), s.size(), proof.begin() + c.size());
  return proof;
}

absl::Status VerifyProof(const Element& B, std::span<const Element> C, std::span<const Element> D,
                         const Proof& proof) {
  Scalar c, s;
  std::copy_n(proof.begin(), c.size(), c.data());
  std::copy_n(proof.begin() + c.size(), s.size(), s.data());
  if (!IsReduced(c) || !IsReduced(s))
    return absl::InvalidArgumentError("the proof is not in its shortest form");
  const std::vector<Scalar> d = CompositeFactors(B, C, D);
  ASSIGN_OR_RETURN(const Element M, Sum(d, C));
  ASSIGN_OR_RETURN(const Element Z, Sum(d, D));
  ASSIGN_OR_RETURN(const Element c_B, ScalarMult(c, B));
  ASSIGN_OR_RETURN(const Element s_M, ScalarMult(s, M));
  ASSIGN_OR_RETURN(const Element c_Z, ScalarMult(c, Z));
  const Element t2 = Add(ScalarMultGen(s), c_B);
  const Element t3 = Add(s_M, c_Z);
  if (Challenge(B, M, Z, t2, t3).view() != c.view())
    return absl::InvalidArgumentError("another key was used");
  return absl::OkStatus();
}

}  // namespace symbolon::lookup
