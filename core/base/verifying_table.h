#pragma once
// Checks the signatures of one Ed25519 key about three times as fast as libsodium, by 96 KiB of multiples of the key. Not in constant
// time: nothing here is secret. VerifySignature uses it for keys that sign often.

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/ed25519.h"

namespace symbolon {

// Thread-safe.
class VerifyingTable {
 public:
  // Takes as long as ten checks by libsodium. Nullopt unless IsRegistrable(key).
  static std::optional<VerifyingTable> For(const PublicKey& key);

  // The rule of docs/formats.md, section 11.
  bool Accepts(ByteView message, ByteView signature) const;

  // A point (x, y) as y + x, y - x and 2dxy.
  using Multiple = std::array<std::array<uint64_t, 5>, 3>;

 private:
  explicit VerifyingTable(const PublicKey& key);

  PublicKey key_;
  std::vector<Multiple> multiples_;
};

}  // namespace symbolon
