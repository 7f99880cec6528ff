#pragma once
// Opens a backup as a new vault.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "office/vault/vault.h"

namespace symbolon::office {

struct VaultOfBackup {
  std::unique_ptr<Vault> vault;
  // True if the vault had a passphrase when it was backed up, or had only lost it in a restore.
  bool had_passphrase = false;
};

// Turns a backup of any release into the new file `into`, and opens that. The opener asks for the backup's passphrase.
// Call VaultBackups::NoteRestored and ChangeLock next, or remove `into` after an error. DataLoss: it is cut off, altered or no backup.
absl::StatusOr<VaultOfBackup> UnpackBackup(const std::string& file, const Opener& opener,
                                           const std::string& into);

}  // namespace symbolon::office
