#pragma once
// Handles profiles and keys when a state moves to one shared vault. The code in vault/maintenance/ moves the data.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "client/profile/profile.h"
#include "office/executor/registrar.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

// Points the profile at the database `url`. Copies the vault's key, the vault's list of erasures and the seed of the
// look-up keys into the profile's folder.
absl::Status SwitchProfile(const std::string& profile_file, const std::string& url);

// Merges the vault of `other`, another profile of the same agency, into `vault` as the office `code`. Before the merge,
// the other vault is compared with the ledger, and its pending changes are sent.
absl::StatusOr<MergeResult> MergeOffice(Registrar& registrar, Vault& vault, const std::string& code,
                                        const ClientProfile& other, const Opener& opener,
                                        const OnMoving& on_progress);

struct MergedKeys {
  bool are_stopped = false;  // The ledger no longer accepts the merged office's batch keys.
  // Transactions that the keys have signed since the merge, and that the vault lacks.
  uint64_t transactions_since = 0;
};
// Asks the ledger whether the batch keys of a merged office are disabled, and whether they were used since the merge.
absl::StatusOr<MergedKeys> CheckMergedKeys(Registrar& registrar, const MergedVault& merged);
// Tells whether a merged office's batch keys are disabled according to the stored member registry. It asks no node.
bool AreKeysStopped(const ledger::Trust& trust, const std::string& agency, const MergedVault& merged);

}  // namespace symbolon::office
