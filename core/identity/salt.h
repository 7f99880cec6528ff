#pragma once
// The salts of a record. They are derived from its secret of 32 bytes: destroying the secret erases the
// record for ever. A disclosed salt says nothing about the others. See docs/specification/formats.md section 3.

#include <sodium.h>

#include <cstdint>

#include "base/bytes.h"
#include "base/labels.h"
#include "base/secret.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon::identity {

using RecordSecret = Secret<32>;
using Salts = Secret<kSlotCount * sizeof(Digest)>;  // of all slots, in their order

// Type and version of a record. Every leaf of a record tree contains them.
struct TypeId {
  uint16_t type = 0;
  uint8_t version = 0;
  friend bool operator==(const TypeId&, const TypeId&) = default;
};

// HMAC-SHA-512 (RFC 2104, RFC 4231) with one key for many messages. The key is wiped on destruction. Const
// calls are thread-safe.
class HmacSha512 {
 public:
  explicit HmacSha512(ByteView key);
  ~HmacSha512();
  HmacSha512(const HmacSha512&) = delete;
  HmacSha512& operator=(const HmacSha512&) = delete;

  std::array<uint8_t, 64> Mac(ByteView message) const;

 private:
  crypto_auth_hmacsha512_state keyed_;
};

// The message of the HMAC below.
using SaltInput = std::array<uint8_t, labels::kSalt.size() + 5>;
SaltInput SaltInputOf(TypeId type, uint8_t slot);

// Derives the salts of one record:
//   salt(slot) = first 32 bytes of HMAC-SHA-512(secret, label || u16 type || u8 version || u8 slot).
class SaltDeriver {
 public:
  SaltDeriver(const RecordSecret& secret, TypeId type);

  Digest Salt(uint8_t slot) const;

 private:
  HmacSha512 hmac_;
  TypeId type_;
};

// Derives the same salts for all slots at once, which is faster.
Salts AllSalts(const RecordSecret& secret, TypeId type);

}  // namespace symbolon::identity
