#pragma once
// Ed25519 keys that never leave a PKCS #11 token. URIs follow RFC 7512. Errors never quote one, as it may hold a PIN.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>

#include "base/ed25519.h"

namespace symbolon::files {

inline constexpr std::string_view kTokenScheme = "pkcs11:";

// Makes a key on the one token that the URI names, and returns the key's URI.
absl::StatusOr<std::string> MakeTokenKey(const std::string& token_uri, const std::string& label);

// The one key that the URI names. It signs through the token, and logs in again when the token was away.
absl::StatusOr<SigningKey> OpenTokenKey(const std::string& key_uri);

// The URI of the token on which this key lies.
absl::StatusOr<std::string> TokenOfKey(const std::string& key_uri);

}  // namespace symbolon::files
