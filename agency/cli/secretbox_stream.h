#pragma once
// NaCl's secretbox with a nonce of zeros, piece by piece, so that a message need not fit into the memory. It gives the
// same bytes as libsodium's crypto_secretbox_easy. Use each key for one message only.

#include <sodium.h>

#include <cstdint>

#include "base/bytes.h"
#include "base/secret.h"

namespace symbolon::cli {

class SecretboxStream {
 public:
  static constexpr size_t kTagBytes = crypto_secretbox_MACBYTES;

  explicit SecretboxStream(const Secret<32>& key);
  ~SecretboxStream();

  // Both change the next piece in place. What is decrypted may be forged, until HasTag has returned true.
  void Encrypt(Bytes& piece);
  void Decrypt(Bytes& piece);
  // Call one of these after the last piece.
  Bytes Tag();
  bool HasTag(ByteView tag);

 private:
  void ApplyKeyStream(Bytes& piece);

  Secret<32> key_;
  uint64_t position_ = 0;  // in the key stream
  crypto_onetimeauth_state authenticator_{};
};

}  // namespace symbolon::cli
