#include "office/import/key_index.h"

#include <sodium.h>

namespace symbolon::office {

uint64_t KeyIndex::Insert(ByteView value, uint64_t line) {
  static_assert(crypto_shorthash_siphashx24_BYTES == 16 && crypto_shorthash_siphashx24_KEYBYTES == 16);
  Fingerprint fingerprint;
  crypto_shorthash_siphashx24(fingerprint.data(), Data(value), value.size(), key_.data());
  return lines_.emplace(fingerprint, line).first->second;
}

}  // namespace symbolon::office
