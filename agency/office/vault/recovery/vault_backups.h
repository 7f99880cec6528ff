#pragma once
// Writes backups of a vault, marks a vault as restored, and changes the passphrase or key file that unlocks it.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithSearch;
struct Opener;

class VaultBackups {
 public:
  explicit VaultBackups(VaultWithSearch& vault);

  // Fails with FailedPrecondition for a vault on a database server, which makes its own backups.
  absl::Status CheckIsFile() const;
  // Writes a copy that the passphrase encrypts whole, and reads it back. Fails with AlreadyExists rather than overwrite a file.
  absl::Status BackUp(const std::string& file, ByteView passphrase);
  // Removes erased data from the database's own log, in case a backup or another long read has kept an erasure from that.
  absl::Status PurgeErased();
  // Returns when the last backup was written, or 0 if there was none.
  absl::StatusOr<uint64_t> LastBackupMs();
  // Returns why the last scheduled backup failed, or an empty text if it succeeded.
  absl::StatusOr<Bytes> BackupFailure();
  absl::Status SetBackupFailure(ByteView why);
  // Marks the vault as restored, so that it shows no record until it is compared with the ledger. Sessions end, and
  // so do requests for approval, because an approval may have been used since the backup.
  absl::Status NoteRestored();
  // Makes the vault open with this passphrase, or with the key file if the passphrase is empty. A key file that is no
  // longer needed is retired (see below), and never used again.
  absl::Status ChangeLock(ByteView passphrase, const std::string& key_file);
  // Tells whether a restore by an earlier release has dropped the passphrase unasked. The next ChangeLock ends that.
  absl::StatusOr<bool> HasLostPassphrase();
  // Keeps a copy of the key file, if there is one, for earlier backups of the database. It needs a transaction.
  absl::Status RetireKeyFile(const std::string& key_file);
  // Returns the copies that RetireKeyFile has made and that are still beside the key file.
  absl::StatusOr<std::vector<std::string>> RetiredKeyFiles(const std::string& key_file);

 private:
  VaultWithSearch& vault_;
  Database& database_;
};

}  // namespace symbolon::office
