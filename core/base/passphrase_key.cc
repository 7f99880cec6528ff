#include "base/passphrase_key.h"

namespace symbolon {
namespace {

// Part of the formats that use it.
constexpr unsigned long long kPasses = 3;
constexpr size_t kMemoryBytes = size_t{256} << 20;

}  // namespace

absl::StatusOr<Secret<32>> KeyFromPassphrase(ByteView passphrase, ByteView salt) {
  static_assert(crypto_pwhash_SALTBYTES == kPassphraseSaltBytes);
  Secret<32> key;
  if (crypto_pwhash(key.data(), key.size(), passphrase.data(), passphrase.size(), Data(salt), kPasses,
                    kMemoryBytes, crypto_pwhash_ALG_ARGON2ID13) != 0) {
    return absl::ResourceExhaustedError("256 MiB of memory are needed to make a key of the passphrase");
  }
  return key;
}

}  // namespace symbolon
