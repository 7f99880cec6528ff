#pragma once
// Replaces the key of a vault (docs/specification/formats.md, section 14.2). While that is in progress, all other
// programs fail with the error reason `rekeying`. A connection that has the former key can never write again.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/vault/maintenance/migration.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Locks other programs out of the vault, and gives it a new key. The key is protected by a new key file or, if the
// vault had a passphrase, by a new passphrase that `next` asks for. `vault` cannot be used afterwards.
absl::Status BeginRekeying(Vault& vault, const Opener& next);

// Tells whether a re-keying has begun, and is not finished.
absl::StatusOr<bool> IsBeingRekeyed(Database& database);

struct RekeyedVault {
  std::string key_file{};  // This is empty if a passphrase opens the vault.
  std::vector<std::string> former_key_files{};
  std::string log_key{};  // the key that verifies later exports of the audit log
  uint64_t damaged = 0;   // This many values could not be read before, and were left as they were.
};

// Completes the re-keying, in many transactions, and lets other programs in again. After an interruption, call it
// again.
absl::StatusOr<RekeyedVault> FinishRekeying(std::unique_ptr<Database> database, const Opener& next,
                                            const OnMoving& on_progress);

// Tells whether a restore has brought back a key that was already replaced. Replaced keys are listed in the erasures
// file, which lies outside the vault and survives a restore.
absl::StatusOr<bool> HasReplacedKey(Vault& vault);

}  // namespace symbolon::office
