#pragma once
// Replaces the key of a vault (docs/specification/formats.md, section 14.2). From the beginning to the end, all other programs
// get the reason `rekeying`. A connection that has the former key can never write again.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/vault/maintenance/migration.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Pauses the vault, and gives it a new key under a new lock: a new key file, or the passphrase that `next` asks for if it had
// a passphrase. `vault` is of no use afterwards.
absl::Status BeginRekeying(Vault& vault, const Opener& next);

struct RekeyedVault {
  std::string key_file{};  // This is empty if a passphrase opens the vault.
  std::vector<std::string> former_key_files{};
  std::string log_key{};  // It signs later exports of the log.
  uint64_t damaged = 0;   // So many values could not be read before, and were left as they were.
};

// Does all that is left to do, in many transactions, and ends the pause. After an interruption, call it again.
absl::StatusOr<RekeyedVault> FinishRekeying(std::unique_ptr<Database> database, const Opener& next,
                                            const OnMoving& on_progress);

// Tells whether the ErasuresFile knows that this vault's key was replaced, so that a restore must have brought it back.
absl::StatusOr<bool> HasReplacedKey(Vault& vault);

}  // namespace symbolon::office
