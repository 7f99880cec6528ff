#include "office/vault/recovery/vault_backups.h"

#include <cerrno>
#include <cstdio>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/base/unlock.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/records/retention.h"
#include "office/vault/recovery/backup_file.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {
namespace {

constexpr char kPassphraseLost[] = "passphrase lost";

// Returns the ending that the file gets when it is retired, or nothing if it is missing. It depends on the content, so that no
// other key is overwritten.
absl::StatusOr<std::string> RetiredEnding(const std::string& key_file, bool copies) {
  constexpr size_t kMostBytes = 4096;
  if (!files::FileExists(key_file)) return "";
  ASSIGN_OR_RETURN(Bytes content, files::ReadWholeFile(key_file, kMostBytes));
  const WipeOnExit wipe(content);
  std::string ending = ".old-" + ToHex(Sha256(content)).substr(0, 8);
  if (copies) RETURN_IF_ERROR(files::WriteFileAtomically(key_file + ending, content, 0600));
  return ending;
}

}  // namespace

VaultBackups::VaultBackups(VaultWithSearch& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::Status VaultBackups::CheckIsFile() const {
  if (!vault_.is_on_server()) return absl::OkStatus();
  return absl::FailedPreconditionError(
      "this vault is on PostgreSQL: back it up with that server's own tools "
      "(docs/operating/national.md#backups)");
}

absl::Status VaultBackups::BackUp(const std::string& file, ByteView passphrase) {
  RETURN_IF_ERROR(CheckIsFile());
  // Nothing would link its records to those that were attested after it, and revoked since.
  RETURN_IF_ERROR(vault_.network().ReadMoves());
  if (vault_.network().is_moving())
    return absl::FailedPreconditionError(
        "the vault is moving to a successor network: finish `symbolon records reattest` first");
  if (files::FileExists(file)) return absl::AlreadyExistsError(file + " exists: name another file");
  const uint64_t time_ms = NowMs();
  RETURN_IF_ERROR(WriteBackupFile(database_, vault_.key(), time_ms, file, passphrase,
                                  [this] { return vault_.log().Note({Act::kBackUp}); }));
  return Settings(database_).Set("backup", time_ms);  // the log also has those that failed
}

absl::Status VaultBackups::PurgeErased() {
  return database_.PurgeDeleted();
}

absl::StatusOr<uint64_t> VaultBackups::LastBackupMs() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> time_ms, Settings(database_).Number("backup"));
  return time_ms.value_or(0);
}

absl::StatusOr<Bytes> VaultBackups::BackupFailure() {
  return vault_.storage().SealedSetting("backup failure", VaultKey::Sealed::kBackupFailure);
}

absl::Status VaultBackups::SetBackupFailure(ByteView why) {
  return vault_.storage().SetSealedSetting("backup failure", VaultKey::Sealed::kBackupFailure, why);
}

absl::Status VaultBackups::NoteRestored() {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(RecoveryNotes(vault_).BeginRestoring(kNoRecord));
  // A suspension may have got another cause since the backup.
  RETURN_IF_ERROR(AddRestoreCause(database_));
  RETURN_IF_ERROR(Retention(vault_).PauseExpiry(NowMs()));
  RETURN_IF_ERROR(RemoveAllSessions(database_));
  RETURN_IF_ERROR(DestroyAllDrafts(database_));
  RETURN_IF_ERROR(NoticeStore(vault_).NoteRestored());
  RETURN_IF_ERROR(vault_.log().Add({Act::kRestore}));
  RETURN_IF_ERROR(RequestEndings(vault_).EndAll("vault_restored"));
  RETURN_IF_ERROR(WithdrawConfirmations(vault_));
  return transaction.Commit();
}

// Only a restore by release 0.8.0 has set this. An earlier release leaves the setting when it sets a passphrase.
absl::StatusOr<bool> VaultBackups::HasLostPassphrase() {
  ASSIGN_OR_RETURN(const bool is_noted, Settings(database_).Has(kPassphraseLost));
  if (!is_noted) return false;
  ASSIGN_OR_RETURN(const Bytes lock, LockOfVault(database_));
  return !VaultKey::NeedsPassphrase(lock);
}

absl::Status VaultBackups::RetireKeyFile(const std::string& key_file) {
  ASSIGN_OR_RETURN(const std::string ending, RetiredEnding(key_file, /*copies=*/true));
  return ending.empty() ? absl::OkStatus() : Settings(database_).Set("retired " + ending, "");
}

absl::StatusOr<std::vector<std::string>> VaultBackups::RetiredKeyFiles(const std::string& key_file) {
  ASSIGN_OR_RETURN(const auto endings, Settings(database_).Numbers("retired"));
  std::vector<std::string> found;
  for (const auto& [ending, nothing] : endings) {
    if (files::FileExists(key_file + ending)) found.push_back(key_file + ending);
  }
  return found;
}

absl::Status VaultBackups::ChangeLock(ByteView passphrase, const std::string& key_file) {
  // Another server, or a directory from a backup, may still have the stolen file.
  ASSIGN_OR_RETURN(const std::string ending, RetiredEnding(key_file, /*copies=*/false));
  ASSIGN_OR_RETURN(const bool is_retired, Settings(database_).Has("retired " + ending));
  if (is_retired && std::rename(key_file.c_str(), (key_file + ending).c_str()) != 0)
    return files::ErrnoStatus(errno, "renaming", key_file);
  ASSIGN_OR_RETURN(const Bytes locked, passphrase.empty() ? vault_.key().LockWithFile(key_file)
                                                          : vault_.key().LockWithPassphrase(passphrase));
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database_));
  RETURN_IF_ERROR(Settings(database_).Set("key", locked));
  RETURN_IF_ERROR(Settings(database_).Remove(kPassphraseLost));
  RETURN_IF_ERROR(vault_.log().Add({Act::kChangeLock, {}, passphrase.empty() ? "key file" : "passphrase"}));
  if (!passphrase.empty()) RETURN_IF_ERROR(RetireKeyFile(key_file));
  RETURN_IF_ERROR(transaction.Commit());
  return database_.PurgeDeleted();
}

}  // namespace symbolon::office
