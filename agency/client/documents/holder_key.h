#pragma once
// Converts the holder's key, to which a credential is bound, from and to the forms that wallets use: a JWK or a did:jwk
// URL. Only P-256 is supported. The functions have no side effects.

#include <absl/status/statusor.h>

#include <string>

#include "client/documents/json.h"
#include "client/documents/p256_key.h"

namespace symbolon::documents {

absl::StatusOr<P256Key> ReadJwk(const Json& jwk);
// Returns the JWK of the public key.
absl::StatusOr<Json> JwkOf(const P256Key& key);

// Returns the key that a JWT header or a `cnf` claim names by `jwk` or by `kid`, but not by both.
absl::StatusOr<P256Key> HolderKeyIn(const Json& names_key);
// Returns the `cnf` claim for `holder_key`, which is a JWK in JSON or a did:jwk URL. The claim uses the same form,
// because wallets expect their key in the form in which they sent it.
absl::StatusOr<Json> ConfirmationOf(const std::string& holder_key);

}  // namespace symbolon::documents
