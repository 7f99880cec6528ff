#include "office/vault/maintenance/unpack_backup.h"

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/recovery/backup_file.h"

namespace symbolon::office {

absl::StatusOr<std::unique_ptr<Vault>> UnpackBackup(const std::string& file, const Opener& opener,
                                                    const std::string& into) {
  ASSIGN_OR_RETURN(const std::optional<UnpackedBackup> unpacked,
                   UnpackBackupFile(file, opener.ask_passphrase, into));
  Opener with_key = opener;
  if (unpacked) with_key.known = &unpacked->key;
  absl::StatusOr<std::unique_ptr<Vault>> vault = Vault::Open(into, with_key, /*create=*/false);
  RETURN_IF_ERROR(Annotate(vault.status(), file));
  if (!unpacked) return vault;
  // The copy was made before the vault could note that it had succeeded.
  RETURN_IF_ERROR(Settings((*vault)->storage().database()).Set("backup", unpacked->time_ms));
  RETURN_IF_ERROR((*vault)->backups().SetBackupFailure(""));
  return vault;
}

}  // namespace symbolon::office
