#pragma once
// Handles profiles and keys when a state moves to one shared vault. The code in vault/maintenance/ moves the data.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "client/profile.h"
#include "office/executor/registrar.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

// Points the profile at the database `url`. The vault's key, its erasures and the look-up seed are copied
// beside the profile.
absl::Status SwitchProfile(const std::string& profile_file, const std::string& url);

// Merges the vault of another profile of the agency into the registrar's, as the office with this code.
// First that vault is compared with the ledger, and what it has not sent is sent.
absl::StatusOr<MergeResult> MergeOffice(Registrar& registrar, Vault& vault, const std::string& code,
                                        const ClientProfile& other, const Opener& opener,
                                        const OnMoving& on_progress);

struct MergedKeys {
  bool are_stopped = false;
  uint64_t transactions_since = 0;  // what the keys have signed since the merge, unknown to the vault
};
// Asks the ledger whether the batch keys of a merged office are stopped, and whether they were used.
absl::StatusOr<MergedKeys> CheckMergedKeys(Registrar& registrar, const MergedVault& merged);
// Tells whether a merged office's batch keys are stopped, by the stored member registry. It asks no node.
bool AreKeysStopped(const ledger::Trust& trust, const std::string& agency, const MergedVault& merged);

}  // namespace symbolon::office
