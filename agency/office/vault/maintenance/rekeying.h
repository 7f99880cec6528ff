#pragma once
// Replaces the key of a vault (docs/specification/formats.md, section 14.2). From the beginning to the end, all other
// programs get the reason `rekeying`. A connection that has the former key can never write again.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/vault/maintenance/migration.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Pauses the vault, and gives it a new key. That is protected by a new key file or, if the vault had a passphrase, by the
// one that `next` asks for. `vault` cannot be used afterwards.
absl::Status BeginRekeying(Vault& vault, const Opener& next);

struct RekeyedVault {
  std::string key_file{};  // This is empty if a passphrase opens the vault.
  std::vector<std::string> former_key_files{};
  std::string log_key{};  // It signs later exports of the log.
  uint64_t damaged = 0;   // This many values could not be read before, and were left as they were.
};

// Completes the re-keying, in many transactions, and ends the pause. After an interruption, call it again.
absl::StatusOr<RekeyedVault> FinishRekeying(std::unique_ptr<Database> database, const Opener& next,
                                            const OnMoving& on_progress);

// Tells whether the ErasuresFile knows that this vault's key was replaced, so that a restore must have brought it back.
absl::StatusOr<bool> HasReplacedKey(Vault& vault);

}  // namespace symbolon::office
