#pragma once
// The key to which a credential is bound, as wallets name it: a JWK, or a did:jwk URL. Only P-256. Pure.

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
// Returns the `cnf` claim for a JWK in JSON, or for a did:jwk URL. It keeps that form, as wallets look for it.
absl::StatusOr<Json> ConfirmationOf(const std::string& holder_key);

}  // namespace symbolon::documents
