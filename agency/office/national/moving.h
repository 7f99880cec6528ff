#pragma once
// Handles profiles and keys when a state moves to one shared vault. vault/maintenance/migration.h and vault/maintenance/merge.h move the data.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "client/profile.h"
#include "office/executor/registrar.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

// From now on the profile names the database. The vault's key, its erasures and the seed for look-ups are copied beside the
// profile.
absl::Status SwitchProfile(const std::string& profile_file, const std::string& url);

// Merges the vault of another profile of the agency into the registrar's, as the office with this code.
// First that vault is compared with the ledger, and what it has not sent is sent.
absl::StatusOr<MergeResult> MergeOffice(Registrar& registrar, Vault& vault, const std::string& code,
                                        const ClientProfile& other, const Opener& opener,
                                        const OnMoving& on_progress);

struct MergedKeys {
  bool are_stopped = false;
  uint64_t transactions_since = 0;  // The keys have signed so many after the merge, unknown to the vault.
};
// Asks the ledger whether the batch keys of a merged office are stopped, and whether they were used.
absl::StatusOr<MergedKeys> CheckMergedKeys(Registrar& registrar, const MergedVault& merged);
// Answers the first question from the stored members, without asking a node.
bool AreKeysStopped(const ledger::Trust& trust, const std::string& agency, const MergedVault& merged);

}  // namespace symbolon::office
