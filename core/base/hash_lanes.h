#pragma once
// Many short hashes side by side. With AVX2 and the SHA extensions of x86-64 that takes about half the time of one after
// the other. Other processors get the same results from OpenSSL. Pure and thread-safe. Buffers on the way are wiped.

#include <span>

#include "base/bytes.h"

namespace symbolon {

// hashes[i] = Sha256(inputs[i]). Both have the same size, and must not overlap.
void Sha256Each(std::span<const ByteView> inputs, std::span<Digest> hashes);

// macs[i] = the first 32 bytes of HMAC-SHA-512(key, prefix || u8 i). Aborts if the key has more than 128 bytes or the
// prefix more than 110, or if there are more than 256 MACs.
void HmacSha512Series(ByteView key, ByteView prefix, std::span<Digest> macs);

}  // namespace symbolon
