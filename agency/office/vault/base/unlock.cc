#include "office/vault/base/unlock.h"

#include "base/error_reason.h"
#include "base/status_macros.h"

namespace symbolon::office {

absl::StatusOr<Bytes> LockOfVault(Database& database) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> locked, Settings(database).Get("key"));
  if (!locked) return absl::DataLossError(database.file() + " has no key: restore a backup of it");
  return *locked;
}

absl::StatusOr<VaultKey> UnlockDatabase(Database& database, const Opener& opener) {
  ASSIGN_OR_RETURN(const Bytes locked, LockOfVault(database));
  ASSIGN_OR_RETURN(const bool is_paused, Settings(database).Has(kRekeying));
  if (is_paused) return KeyIsReplaced();
  ASSIGN_OR_RETURN(const std::optional<uint64_t> mark, Settings(database).Number(kKeyMark));
  const bool was_open = opener.known != nullptr, needs_file = !VaultKey::NeedsPassphrase(locked);
  if (was_open && opener.known->Mark() == mark.value_or(0)) return opener.known->Clone();
  if (was_open && !needs_file && !opener.ask_passphrase) return KeyIsReplaced();
  absl::StatusOr<VaultKey> key = VaultKey::Unlock(locked, opener);
  if (mark && needs_file && absl::IsInvalidArgument(key.status())) {
    return WithReason(
        absl::UnavailableError(
            opener.key_file + " is not the vault's present key: copy the key file from the machine that ran "
                              "`symbolon records rekey`. A restored database needs the key file of its time"),
        "rekeying");
  }
  if (!key.ok() && was_open) return Annotate(KeyIsReplaced(), std::string(key.status().message()));
  if (!absl::IsNotFound(key.status()) || !database.is_server()) return key;
  return Annotate(key.status(), "each server needs a copy of the vault's key");
}

}  // namespace symbolon::office
