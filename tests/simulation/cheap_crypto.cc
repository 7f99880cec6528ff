// In the simulation a signature is a hash of key and message. Real ones took four fifths of its time, and nobody
// here forges any: a dishonest member signs with its own keys. The functions of this file take the place of the libraries' own in the programs
// that link it.

#include <sodium.h>

#include <algorithm>

#include "base/sha256.h"

namespace {

symbolon::Digest Hash(const unsigned char* key, const unsigned char* message, unsigned long long size) {
  const auto text = [](const unsigned char* bytes, size_t length) {
    return symbolon::ByteView(reinterpret_cast<const char*>(bytes), length);
  };
  return symbolon::Sha256({text(key, crypto_sign_PUBLICKEYBYTES), text(message, size)});
}

}  // namespace

extern "C" int crypto_sign_seed_keypair(unsigned char* key, unsigned char* secret_key,
                                        const unsigned char* seed) {
  const symbolon::Digest hash = Hash(seed, seed, crypto_sign_SEEDBYTES);
  std::copy(hash.begin(), hash.end(), key);
  std::copy(hash.begin(), hash.end(), std::copy_n(seed, crypto_sign_SEEDBYTES, secret_key));
  return 0;
}

extern "C" int crypto_core_ed25519_is_valid_point(const unsigned char*) {
  return 1;
}

extern "C" int crypto_sign_detached(unsigned char* signature, unsigned long long* signature_size,
                                    const unsigned char* message, unsigned long long size,
                                    const unsigned char* secret_key) {
  const symbolon::Digest hash = Hash(secret_key + crypto_sign_SEEDBYTES, message, size);
  std::copy(hash.begin(), hash.end(), signature);
  std::copy(hash.begin(), hash.end(), signature + hash.size());
  if (signature_size != nullptr) *signature_size = crypto_sign_BYTES;
  return 0;
}

extern "C" int crypto_sign_verify_detached(const unsigned char* signature, const unsigned char* message,
                                           unsigned long long size, const unsigned char* key) {
  const symbolon::Digest hash = Hash(key, message, size);
  const bool good = std::equal(hash.begin(), hash.end(), signature) &&
                    std::equal(hash.begin(), hash.end(), signature + hash.size());
  return good ? 0 : -1;
}
