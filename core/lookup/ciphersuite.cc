#include "lookup/ciphersuite.h"

#include <tuple>

#include "base/encoding.h"

namespace symbolon::lookup {
namespace {

using std::string_view_literals::operator""sv;

void Update(crypto_hash_sha512_state& state, ByteView part) {
  crypto_hash_sha512_update(&state, Data(part), part.size());
}

// expand_message_xmd of RFC 9380 (section 5.3.1) for 64 bytes: these are a single block of SHA-512.
Secret<64> ExpandMessage(std::initializer_list<ByteView> message, ByteView dst) {
  const size_t dst_size = dst.size() + kContextString.size();
  const Bytes dst_prime = Writer().Raw(dst).Raw(kContextString).U8(static_cast<uint8_t>(dst_size)).Take();
  constexpr std::array<uint8_t, 128> z_pad{};
  crypto_hash_sha512_state state;
  crypto_hash_sha512_init(&state);
  Update(state, View(z_pad));
  for (const ByteView part : message) Update(state, part);
  Update(state, "\0\x40\0"sv);  // 64 in two bytes, and 0
  Update(state, dst_prime);
  Secret<64> b_0;
  crypto_hash_sha512_final(&state, b_0.data());
  return Hash({b_0.view(), "\x01", dst_prime});
}

}  // namespace

Secret<64> Hash(std::initializer_list<ByteView> parts) {
  crypto_hash_sha512_state state;
  crypto_hash_sha512_init(&state);
  for (const ByteView part : parts) Update(state, part);
  Secret<64> hash;
  crypto_hash_sha512_final(&state, hash.data());
  return hash;
}

Element HashToGroup(ByteView input) {
  const Secret<64> uniform = ExpandMessage({input}, "HashToGroup-");
  Element element;
  crypto_core_ristretto255_from_hash(element.data(), uniform.data());
  return element;
}

Scalar HashToScalar(std::initializer_list<ByteView> input, ByteView dst) {
  const Secret<64> uniform = ExpandMessage(input, dst);
  Scalar scalar;
  crypto_core_ristretto255_scalar_reduce(scalar.data(), uniform.data());
  return scalar;
}

Scalar RandomScalar() {
  Scalar scalar;
  crypto_core_ristretto255_scalar_random(scalar.data());
  return scalar;
}

bool IsReduced(const Scalar& scalar) {
  Secret<64> wide;
  std::memcpy(wide.data(), scalar.data(), scalar.size());
  Scalar reduced;
  crypto_core_ristretto255_scalar_reduce(reduced.data(), wide.data());
  return sodium_memcmp(reduced.data(), scalar.data(), scalar.size()) == 0;
}

Element ScalarMultGen(const Scalar& scalar) {
  Element product;
  std::ignore = crypto_scalarmult_ristretto255_base(product.data(), scalar.data());
  return product;
}

absl::StatusOr<Element> ScalarMult(const Scalar& scalar, const Element& element) {
  Element product;
  if (crypto_scalarmult_ristretto255(product.data(), scalar.data(), element.data()) != 0) {
    return absl::InvalidArgumentError("not an element of ristretto255, or the identity");
  }
  return product;
}

Element Add(const Element& a, const Element& b) {
  Element sum;
  crypto_core_ristretto255_add(sum.data(), a.data(), b.data());
  return sum;
}

}  // namespace symbolon::lookup
