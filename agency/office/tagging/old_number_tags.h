#pragma once
// Detects whether look-ups still mistake a vault's identity cards or visas for passports. This happens with look-up
// tags that were published before release 0.5.0.

#include <absl/status/statusor.h>

#include "client/profile/profile.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Looks up the vault's oldest card or visa at a node. One look-up is enough, because the command `records tag`, which
// repairs the tags, reaches the oldest record last. The first call may scan the whole vault to find that record. Later
// calls resume the scan where it stopped.
absl::StatusOr<bool> HasCardsThatAnswerAsPassports(Vault& vault, const ClientProfile& profile,
                                                   const ledger::Trust& trust);

}  // namespace symbolon::office
