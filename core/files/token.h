#pragma once
// Keys that never leave a PKCS #11 token. URIs follow RFC 7512. Errors never quote one, as it may hold a PIN.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <string_view>

#include "base/ed25519.h"

namespace symbolon::files {

inline constexpr std::string_view kTokenScheme = "pkcs11:";

// These are reasons (base/error_reason.h) of FailedPrecondition. kTokenFailed: the token is absent, broken or refuses its
// PIN. kTokenMessageLimit: the message is too long for the token to sign.
inline constexpr char kTokenFailed[] = "token_failed";
inline constexpr char kTokenMessageLimit[] = "token_message_limit";

// Makes an Ed25519 key on the one token that the URI names, and returns the key's URI. With id= or object=, it takes the key
// that is there, but only once in a program. "{key}" in the URI then stands for `use`, such as "batch".
absl::StatusOr<std::string> MakeTokenKey(const std::string& token_uri, const std::string& label,
                                         const std::string& use);

// Opens the one Ed25519 key that the URI names. It signs through the token, and logs in again after the token was absent.
absl::StatusOr<SigningKey> OpenTokenKey(const std::string& key_uri);

struct TokenEcdsaKey {
  Bytes point;                                                   // the public key, as SEC 1 encodes it
  std::function<absl::StatusOr<Signature>(const Digest&)> sign;  // returns r and s; thread-safe
};
// Opens an ECDSA key as OpenTokenKey does. The caller must check that the point is on P-256.
absl::StatusOr<TokenEcdsaKey> OpenTokenEcdsaKey(const std::string& key_uri);

// Returns why the Ed25519 key that has failed last in this program still cannot be opened. It tries that at most once a
// second.
absl::Status TokenTrouble();
// Whether a thread of this program waits for a signature.
bool IsTokenSigning();

// The URI of the token on which this key lies.
absl::StatusOr<std::string> TokenOfKey(const std::string& key_uri);

}  // namespace symbolon::files
