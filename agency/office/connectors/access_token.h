#pragma once
// The tokens with which OpenCRVS says that a request is from itself, or from one of its users, and the secret that
// stands in for them in a trigger.

#include <absl/status/statusor.h>
#include <openssl/evp.h>

#include <memory>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/sha256.h"
#include "client/documents/json.h"

namespace symbolon::office {

// The public key of OpenCRVS's auth service. Copies are one and the same key. Thread-safe.
class AuthKey {
 public:
  // InvalidArgument unless it is an RSA key of at least 2048 bits in PEM form.
  static absl::StatusOr<AuthKey> Parse(const std::string& pem);

  // The claims of a token ("Bearer ..." is the header's value). Unauthenticated unless the auth service has signed it (RS256)
  // for the country's configuration, and it has not expired at `now_s`, seconds since 1970.
  absl::StatusOr<documents::Json> Check(std::string_view authorization, int64_t now_s) const;

 private:
  explicit AuthKey(std::shared_ptr<EVP_PKEY> key) : key_(std::move(key)) {}
  bool Verify(ByteView message, ByteView signature) const;

  std::shared_ptr<EVP_PKEY> key_;  // never null
};

// Tells whether the header's value has the form of a token of OpenCRVS.
bool HasToken(std::string_view authorization);

// The secret with which the country configuration forwards triggers, because OpenCRVS 2.2 gives it no token. Thread-safe.
class TriggerSecret {
 public:
  // Reads the file's first line. Fails if others can read the file, or if the secret is short enough to be guessed.
  static absl::StatusOr<TriggerSecret> Load(const std::string& file);

  // `authorization` is the header's value: "Bearer ...".
  bool IsIn(std::string_view authorization) const;

 private:
  explicit TriggerSecret(const Digest& hash) : hash_(hash) {}

  Digest hash_;
};

}  // namespace symbolon::office
