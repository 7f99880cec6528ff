#pragma once
// Deletes the items of all stores that have waited too long. vault_format.h gives the periods.

#include <absl/status/status.h>

#include <cstdint>

#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// It needs a transaction, reads nothing, and leaves records and requests for approval alone.
absl::Status RemoveExpiredItems(Database& database, const VaultKey& key, uint64_t now_ms);

}  // namespace symbolon::office
