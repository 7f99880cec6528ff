#include "identity/salt.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "base/hash_many.h"

namespace symbolon::identity {

HmacSha512::HmacSha512(ByteView key) {
  crypto_auth_hmacsha512_init(&keyed_, Data(key), key.size());
}

HmacSha512::~HmacSha512() {
  sodium_memzero(&keyed_, sizeof keyed_);
}

std::array<uint8_t, 64> HmacSha512::Mac(ByteView message) const {
  crypto_auth_hmacsha512_state state = keyed_;
  std::array<uint8_t, 64> mac;
  crypto_auth_hmacsha512_update(&state, Data(message), message.size());
  crypto_auth_hmacsha512_final(&state, mac.data());
  sodium_memzero(&state, sizeof state);
  return mac;
}

SaltDeriver::SaltDeriver(const RecordSecret& secret, TypeId type) : hmac_(secret.view()), type_(type) {}

SaltInput SaltInputOf(TypeId type, uint8_t slot) {
  constexpr ByteView label = labels::kSalt;
  SaltInput input;
  std::memcpy(input.data(), label.data(), label.size());
  uint8_t* p = input.data() + label.size();
  p[0] = 0;
  p[1] = static_cast<uint8_t>(type.type >> 8);
  p[2] = static_cast<uint8_t>(type.type);
  p[3] = type.version;
  p[4] = slot;
  return input;
}

Digest SaltDeriver::Salt(uint8_t slot) const {
  std::array<uint8_t, 64> mac = hmac_.Mac(View(SaltInputOf(type_, slot)));
  Digest salt;
  std::copy_n(mac.begin(), salt.size(), salt.begin());
  // The second half is never disclosed, so it must not stay in memory.
  sodium_memzero(mac.data(), mac.size());
  return salt;
}

Salts AllSalts(const RecordSecret& secret, TypeId type) {
  std::array<SaltInput, kSlotCount> inputs{};
  std::array<ByteView, kSlotCount> messages;
  for (size_t slot = 0; slot < kSlotCount; ++slot) {
    inputs[slot] = SaltInputOf(type, static_cast<uint8_t>(slot));
    messages[slot] = View(inputs[slot]);
  }
  Salts all;
  TruncatedHmacSha512Many(secret, messages, all.data());
  return all;
}

}  // namespace symbolon::identity
