#pragma once
// Keys for ES256 (RFC 7518 section 3.4): ECDSA with P-256 and SHA-256. Software of others can check it.

#include <absl/status/statusor.h>
#include <openssl/evp.h>

#include <memory>
#include <string>

#include "base/bytes.h"

namespace symbolon::files {
struct TokenEcdsaKey;
}

namespace symbolon::documents {

// A private or a public key. Copies are one and the same key. Thread-safe.
class P256Key {
 public:
  // A fresh private key.
  static absl::StatusOr<P256Key> Generate();

  // A private key from a text: a PEM block, or one line with the PKCS #11 URI (RFC 7512) of a key on a token, such as
  // "pkcs11:token=office;object=signer?pin-source=file:/etc/symbolon/pin".
  static absl::StatusOr<P256Key> Parse(const std::string& text);
  // The same from a file, which nobody else may read.
  static absl::StatusOr<P256Key> ReadFile(const std::string& path);

  // InvalidArgument unless it is a key on P-256. Takes the key over.
  static absl::StatusOr<P256Key> Wrap(EVP_PKEY* key);
  // The public key with these coordinates, of 32 bytes each.
  static absl::StatusOr<P256Key> FromPoint(ByteView x, ByteView y);

  // 64 bytes: r and s.
  absl::StatusOr<Bytes> Sign(ByteView message) const;
  absl::StatusOr<Bytes> SignInDer(ByteView message) const;  // as X.509 wants it
  bool Verify(ByteView message, ByteView signature) const;

  absl::StatusOr<std::string> PrivatePem() const;  // of a key from Generate; the caller wipes it
  absl::StatusOr<std::string> PublicPem() const;
  EVP_PKEY* get() const { return key_.get(); }

 private:
  explicit P256Key(std::shared_ptr<EVP_PKEY> key) : key_(std::move(key)) {}

  std::shared_ptr<EVP_PKEY> key_;  // never null; only the public half of a key on a token
  std::shared_ptr<const files::TokenEcdsaKey> token_;
};

// Verifies an ECDSA signature on any curve that is written as r and s, each with the length of the key.
bool VerifyRawEcdsa(EVP_PKEY* key, const EVP_MD* hash, ByteView message, ByteView signature);

}  // namespace symbolon::documents
