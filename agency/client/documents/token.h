#pragma once
// Private keys that never leave a PKCS #11 token: a smart card, a USB stick or a network module.

#include <absl/status/statusor.h>
#include <openssl/evp.h>

#include <string>

namespace symbolon::documents {

// The private key that the URI names (RFC 7512), by OpenSSL's engine `pkcs11` (package libengine-pkcs11-openssl). The
// caller frees it. FailedPrecondition, without the URI, as that may hold a PIN.
absl::StatusOr<EVP_PKEY*> LoadTokenKey(const std::string& uri);

}  // namespace symbolon::documents
