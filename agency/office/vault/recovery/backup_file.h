#pragma once
// The file of a vault's backup (docs/specification/formats.md section 13.1). Without its passphrase, it shows only its
// format and its size.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// Writes a copy of an SQLite database with its key, while others may go on changing it. No unencrypted byte reaches a disk,
// and the file is read back. It calls `before_copying` once the file has proved to be writable.
absl::Status WriteBackupFile(Database& database, const VaultKey& key, uint64_t time_ms,
                             const std::string& file, ByteView passphrase,
                             const std::function<absl::Status()>& before_copying);

struct UnpackedBackup {
  VaultKey key;
  uint64_t time_ms = 0;
};

// Writes the backup's database to the new file `into`, which the caller must remove after an error. Returns nothing, and
// does not ask, for a backup of release 0.6.0 or earlier: that is a vault which opens with the passphrase.
// Fails with `wrong_passphrase`, or with DataLoss if the file is cut off, altered or no backup.
absl::StatusOr<std::optional<UnpackedBackup>> UnpackBackupFile(
    const std::string& file, const std::function<absl::StatusOr<std::string>()>& ask_passphrase,
    const std::string& into);

}  // namespace symbolon::office
