#pragma once
// Encrypted answers of wallets: compact JWE with ECDH-ES on P-256, and A128GCM or A256GCM (RFC 7516, RFC 7518).

#include <absl/status/statusor.h>

#include <string>

#include "base/bytes.h"
#include "client/documents/p256_key.h"

namespace symbolon::wallet {

// Fails with InvalidArgument if the JWE uses another algorithm, was altered, or is encrypted to another key.
absl::StatusOr<Bytes> DecryptJwe(const std::string& text, const documents::P256Key& key);

}  // namespace symbolon::wallet
