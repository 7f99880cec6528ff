#pragma once
// Finds out whether look-ups still take a vault's cards or visas for passports, as they do with tags from before 0.5.0.

#include <absl/status/statusor.h>

#include "client/profile.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Asks a node about the oldest card or visa, which `records tag` reaches last. The first call may read all records to find
// that one, and later calls go on where it has stopped.
absl::StatusOr<bool> HasCardsThatAnswerAsPassports(Vault& vault, const ClientProfile& profile,
                                                   const ledger::Trust& trust);

}  // namespace symbolon::office
