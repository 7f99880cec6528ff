#pragma once
// Reads the key of a vault from its database.

#include <absl/status/statusor.h>

#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// Returns the vault's key as it is stored.
absl::StatusOr<Bytes> LockOfVault(Database& database);
// Passes over a known key that has been replaced. Fails with `rekeying` during a re-keying, and until the opener has the new key.
absl::StatusOr<VaultKey> UnlockDatabase(Database& database, const Opener& opener);

}  // namespace symbolon::office
