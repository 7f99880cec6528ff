#pragma once
// The ciphersuite ristretto255-SHA512 of RFC 9497 (section 4.1), in the mode VOPRF. The names are those of the RFC.
// libsodium does the arithmetic, in constant time. Thread-safe.

#include <absl/status/statusor.h>

#include <initializer_list>
#include <span>
#include <string_view>

#include "base/bytes.h"
#include "base/secret.h"

namespace symbolon::lookup {

// Both in their serialized form. An element from outside is checked when it is first used.
using Element = std::array<uint8_t, 32>;
using Scalar = Secret<32>;

// The byte 1 is the mode.
inline constexpr std::string_view kContextString = "OPRFV1-\x01-ristretto255-SHA512";

// SHA-512 of the parts one after the other.
Secret<64> Hash(std::initializer_list<ByteView> parts);

Element HashToGroup(ByteView input);
// `dst` stands before the context string in the domain separation tag.
Scalar HashToScalar(std::initializer_list<ByteView> input, ByteView dst = "HashToScalar-");
Scalar RandomScalar();  // never 0
bool IsReduced(const Scalar& scalar);

Element ScalarMultGen(const Scalar& scalar);
// InvalidArgument if `element` is not valid, or if the product is the identity. With a scalar that is not 0, only the
// identity has this product, so it is refused as the RFC demands (section 3.3).
absl::StatusOr<Element> ScalarMult(const Scalar& scalar, const Element& element);
Element Add(const Element& a, const Element& b);

}  // namespace symbolon::lookup
