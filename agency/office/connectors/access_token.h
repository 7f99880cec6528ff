#pragma once
// The tokens with which OpenCRVS says that a request is from itself, or from one of its users.

#include <absl/status/statusor.h>
#include <openssl/evp.h>

#include <memory>
#include <string>
#include <string_view>

#include "base/bytes.h"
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

}  // namespace symbolon::office
