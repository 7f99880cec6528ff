#pragma once
// Creates and uses keys that never leave a PKCS #11 token. URIs follow RFC 7512. Errors never quote a URI, because it
// may contain a PIN.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <string_view>

#include "base/ed25519.h"

namespace symbolon::files {

inline constexpr std::string_view kTokenScheme = "pkcs11:";

// Reason codes (base/error_reason.h) of FailedPrecondition errors. kTokenFailed means that the token is absent, is
// broken or refuses its PIN. kTokenMessageLimit means that the message is too long for the token to sign.
inline constexpr char kTokenFailed[] = "token_failed";
inline constexpr char kTokenMessageLimit[] = "token_message_limit";

// Generates an Ed25519 key on the single token that the URI matches, and returns the key's URI. If the URI has id= or
// object=, that existing key is used instead, and a second call for the same key in this process fails. "{key}" in the
// URI is replaced by `use`, such as "batch".
absl::StatusOr<std::string> MakeTokenKey(const std::string& token_uri, const std::string& label,
                                         const std::string& use);

// Opens the single Ed25519 key that the URI matches. The result signs on the token, and logs in again when the token is
// reconnected.
absl::StatusOr<SigningKey> OpenTokenKey(const std::string& key_uri);

struct TokenEcdsaKey {
  Bytes point;                                                   // the public key, as SEC 1 encodes it
  std::function<absl::StatusOr<Signature>(const Digest&)> sign;  // returns r and s; thread-safe
};
// Opens an ECDSA key as OpenTokenKey does. The caller must check that the point is on P-256.
absl::StatusOr<TokenEcdsaKey> OpenTokenEcdsaKey(const std::string& key_uri);

// Returns the error of the Ed25519 key that failed most recently in this process, or OK if no key is failing. Tries to
// reopen that key at most once a second.
absl::Status LastTokenError();
// Whether any thread of this process is waiting for a token to sign.
bool IsTokenSigning();

// Returns the URI of the token that holds this key.
absl::StatusOr<std::string> TokenOfKey(const std::string& key_uri);

}  // namespace symbolon::files
