#include "office/vault/maintenance/unpack_backup.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/status_macros.h"
#include "office/vault/base/unlock.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/recovery/backup_file.h"

namespace symbolon::office {
namespace {

// In a backup of release 0.6.0 or earlier, the backup's passphrase has replaced the lock. Only the log tells what that was.
absl::StatusOr<bool> IsLastLoggedLockAPassphrase(OfficeLog& log) {
  constexpr uint64_t kLinesAtOnce = 1000;
  ASSIGN_OR_RETURN(const LogHead head, log.Head());
  for (uint64_t last = head.lines; last > 0; last -= std::min(last, kLinesAtOnce)) {
    ASSIGN_OR_RETURN(const std::vector<LogLine> lines,
                     log.Read(last - std::min(last, kLinesAtOnce) + 1, last));
    for (size_t i = lines.size(); i-- > 0;) {
      if (lines[i].act == ActName(Act::kChangeLock) && lines[i].detail != "new key")
        return lines[i].detail == "passphrase";
    }
  }
  return false;
}

}  // namespace

absl::StatusOr<VaultOfBackup> UnpackBackup(const std::string& file, const Opener& opener,
                                           const std::string& into) {
  ASSIGN_OR_RETURN(const std::optional<UnpackedBackup> unpacked,
                   UnpackBackupFile(file, opener.ask_passphrase, into));
  Opener with_key = opener;
  if (unpacked) with_key.known = &unpacked->key;
  absl::StatusOr<std::unique_ptr<Vault>> vault = Vault::Open(into, with_key, /*create=*/false);
  RETURN_IF_ERROR(Annotate(vault.status(), file));
  if (!unpacked) {
    ASSIGN_OR_RETURN(const bool had_passphrase, IsLastLoggedLockAPassphrase((*vault)->log()));
    return VaultOfBackup{*std::move(vault), had_passphrase};
  }
  // The copy was made before the vault could note that it had succeeded.
  RETURN_IF_ERROR(Settings((*vault)->storage().database()).Set("backup", unpacked->time_ms));
  RETURN_IF_ERROR((*vault)->backups().SetBackupFailure(""));
  ASSIGN_OR_RETURN(const Bytes lock, LockOfVault((*vault)->storage().database()));
  ASSIGN_OR_RETURN(const bool has_lost_passphrase, (*vault)->backups().HasLostPassphrase());
  return VaultOfBackup{*std::move(vault), VaultKey::NeedsPassphrase(lock) || has_lost_passphrase};
}

}  // namespace symbolon::office
