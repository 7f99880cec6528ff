#include "base/hash_lanes.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <vector>

#include "base/sha256.h"

namespace symbolon {
namespace {

Bytes VariedBytes(size_t size, size_t seed) {
  Bytes bytes(size, '\0');
  for (size_t i = 0; i < size; ++i) bytes[i] = static_cast<char>(seed * 89 + i * 37 + size);
  return bytes;
}

TEST(HashLanes, GiveTheSha256OfInputsOfEveryLength) {
  for (size_t size = 0; size < 300; ++size) {
    const Bytes texts[] = {VariedBytes(size, 1), VariedBytes(size, 2), VariedBytes(size + 1, 3),
                           VariedBytes(size / 2, 4), VariedBytes(size / 2 + 9, 5)};
    const std::vector<ByteView> inputs(std::begin(texts), std::end(texts));
    std::vector<Digest> hashes(inputs.size());
    Sha256Each(inputs, hashes);
    for (size_t i = 0; i < inputs.size(); ++i) ASSERT_EQ(hashes[i], Sha256(inputs[i])) << size << " " << i;
  }
}

// The last three of eleven are made as on a processor without lanes.
TEST(HashLanes, GiveTheMacsOfLibsodium) {
  for (size_t size = 0; size <= 110; ++size) {
    const Bytes key = VariedBytes(128 - size, 1), prefix = VariedBytes(size, 2);
    std::vector<Digest> macs(size == 20 ? 256 : 11);
    HmacSha512Series(key, prefix, macs);
    for (size_t i = 0; i < macs.size(); ++i) {
      const Bytes message = prefix + static_cast<char>(i);
      std::array<uint8_t, 64> mac{};
      crypto_auth_hmacsha512_state state;
      crypto_auth_hmacsha512_init(&state, Data(key), key.size());
      crypto_auth_hmacsha512_update(&state, Data(message), message.size());
      crypto_auth_hmacsha512_final(&state, mac.data());
      ASSERT_EQ(View(macs[i]), View(mac).substr(0, 32)) << size << " " << i;
    }
  }
}

}  // namespace
}  // namespace symbolon
