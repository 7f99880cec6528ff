#pragma once
// Hashes many independent inputs at once. On x86-64, intel-ipsec-mb puts one input into each lane of the vector
// registers. The hashes are the same with every engine. All functions are thread-safe.

#include <span>

#include "base/bytes.h"
#include "base/secret.h"

namespace symbolon {

enum class HashEngine : uint8_t {
  kOneByOne,  // OpenSSL for SHA-256, and libsodium for HMAC
  kAvx2,
  kAvx512,
};

// Whether this build and this processor have the engine.
bool IsAvailable(HashEngine engine);

// Sets hashes[i] to Sha256(inputs[i]), with the fastest engine. No input may overlap a hash.
void Sha256Many(std::span<const ByteView> inputs, std::span<Digest> hashes);
// Does the same with an engine that is available.
void Sha256Many(HashEngine engine, std::span<const ByteView> inputs, std::span<Digest> hashes);

// Writes the first 32 bytes of each message's HMAC-SHA-512 to `out`, one after the other.
void TruncatedHmacSha512Many(const Secret<32>& key, std::span<const ByteView> messages, uint8_t* out);
void TruncatedHmacSha512Many(HashEngine engine, const Secret<32>& key, std::span<const ByteView> messages,
                             uint8_t* out);

}  // namespace symbolon
