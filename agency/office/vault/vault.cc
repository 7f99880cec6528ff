#include "office/vault/vault.h"

#include <fmt/format.h>

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/profile.h"
#include "files/atomic_file.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/maintenance/upgrade.h"
#include "office/vault/maintenance/upgrade_progress.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/read_ahead.h"
#include "office/vault/records/record_writer.h"
#include "office/vault/recovery/recovery_notes.h"
#include "office/vault/staff/cases.h"
#include "office/vault/staff/offices.h"
#include "office/vault/vault_format.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {
namespace {

absl::StatusOr<bool> IsNew(Database& database) {
  ASSIGN_OR_RETURN(const uint64_t format, database.Format());
  if (format <= kSharedFormat) return format == 0;
  if (format == kFormatUnfinished)
    return absl::FailedPreconditionError(database.file() +
                                         " is not filled yet: run `symbolon records migrate` again");
  if (format == kFormatMoved) {
    return WithReason(absl::FailedPreconditionError(
                          database.file() + " has moved to a database. If the profile should name that, "
                                            "run `symbolon records migrate` again"),
                      "vault_moved");
  }
  return absl::FailedPreconditionError(database.file() +
                                       " was made by a newer version of this program: use that one");
}

absl::Status Make(Database& database, const Opener& opener) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
  // Another program may have been faster.
  ASSIGN_OR_RETURN(const bool is_new, IsNew(database));
  if (is_new) {
    RETURN_IF_ERROR(MakeFirstTables(database));
    RETURN_IF_ERROR(RaiseFormat(database, database.is_server() ? kSharedFormat : kVaultFormat));
    const VaultKey key = VaultKey::New();
    RETURN_IF_ERROR(MakeFirstNoticeKey(database, key));
    ASSIGN_OR_RETURN(const Bytes locked, key.LockWithFile(opener.key_file));
    RETURN_IF_ERROR(Settings(database).Set("key", locked));
  }
  return transaction.Commit();
}

}  // namespace

absl::StatusOr<std::unique_ptr<Database>> OpenDatabase(const std::string& place, bool create) {
  if (IsDatabaseUrl(place)) return OpenPostgres(place);
  if (create || files::FileExists(place)) return OpenSqlite(place, create);
  return absl::NotFoundError(
      place +
      ": there is no vault. Was it lost? Then bring back a backup (symbolon records restore). "
      "A new office gets one with its first `symbolon publish`");
}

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

Vault::Vault(std::unique_ptr<Database> database, VaultKey key)
    : database_(std::move(database)),
      key_(std::move(key)),
      storage_(std::make_unique<VaultStorage>(*this, *database_)),
      search_(*this, *database_, storage_->index()) {
  database_->BindKey(key_.Mark());
}

Vault::~Vault() = default;

absl::StatusOr<std::unique_ptr<Database>> Vault::Connect() const {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, database_->Connect());
  database->BindKey(key_.Mark());
  return database;
}

RecordWriter& Vault::writer(const WritePermit& permit) {
  if (!writer_) writer_ = std::make_unique<RecordWriter>(*this, permit);
  return *writer_;
}

absl::StatusOr<std::unique_ptr<Vault>> Vault::Open(const std::string& place, const Opener& opener,
                                                   bool create, Actor actor) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, OpenDatabase(place, create));
  ASSIGN_OR_RETURN(const bool is_new, IsNew(*database));
  if (is_new && !create && database->is_server()) {
    return absl::NotFoundError(database->file() +
                               " has no vault. Was it lost? Then restore the database. A new one "
                               "gets its vault from `symbolon records migrate`");
  }
  if (is_new) RETURN_IF_ERROR(Make(*database, opener));
  ASSIGN_OR_RETURN(VaultKey key, UnlockDatabase(*database, opener));
  auto vault = std::make_unique<Vault>(std::move(database), std::move(key));
  vault->opened_for_.emplace(vault->log_, Author{std::move(actor)});
  vault->erasures_file_ =
      ErasuresFile(vault->is_on_server() ? Path(opener.key_file).replace_extension().string() : place);
  UpgradeProgress progress(*vault->database_, is_new ? nullptr : opener.on_upgrade);
  ASSIGN_OR_RETURN(const bool lacks_additions, LacksAdditions(*vault->database_));
  RETURN_IF_ERROR(vault->Upgrade(progress, lacks_additions));
  RETURN_IF_ERROR(AddCaseTable(*vault->database_));
  RETURN_IF_ERROR(vault->shapes_.ReadShapeless());
  RETURN_IF_ERROR(vault->CheckNotRestored());
  RETURN_IF_ERROR(vault->database_->CheckKey());  // A re-keying may have begun since it was unlocked.
  RETURN_IF_ERROR(vault->Reload());
  RETURN_IF_ERROR(FinishUpgrade(*vault, progress));
  return vault;
}

absl::Status Vault::Refresh() {
  if (database_->WasReplaced()) return absl::AbortedError(file() + " was moved or replaced: open it again");
  const ReadScope reads(*database_);
  ReadAhead(*this).VaultState();
  database_->Expect(sql::kFormat);
  database_->Expect(sql::kSignsOfRestore);
  RETURN_IF_ERROR(IsNew(*database_).status());
  RETURN_IF_ERROR(CheckNotRestored());
  UpgradeProgress progress(*database_, nullptr);
  if (!is_on_server()) {  // a release that notes no shapes may have written to the file
    RETURN_IF_ERROR(Upgrade(progress, /*lacks_additions=*/false));
    RETURN_IF_ERROR(shapes_.ReadShapeless());
  }
  RETURN_IF_ERROR(Reload());
  return is_on_server() ? absl::OkStatus() : FinishUpgrade(*this, progress);
}

bool IsStillUsable(Vault& vault) {
  return (vault.is_on_server() ? vault.storage().database().CheckKey() : vault.Refresh()).ok();
}

// A server restores its database in place. That shows in a log that has become shorter, or in these settings.
absl::Status Vault::CheckNotRestored() {
  ASSIGN_OR_RETURN(Statement get, database_->Use(sql::kSignsOfRestore));
  RETURN_IF_ERROR(get.Step().status());
  Bytes identity = fmt::format("{} {} {} {}", get.Blob(1), get.Blob(2), get.Blob(3), get.Blob(4));
  if (get.Integer(0) < last_line_ || (!identity_.empty() && identity != identity_))
    return absl::AbortedError(file() + " was restored, or has another lock or network: open it again");
  last_line_ = get.Integer(0);
  identity_ = std::move(identity);
  return absl::OkStatus();
}

absl::Status Vault::Reload() {
  ASSIGN_OR_RETURN(const OfficePolicy policy, Offices(*this).Policy());
  search_.set_local_types(policy.local_types);
  RETURN_IF_ERROR(Filings(*this).Reload());
  RETURN_IF_ERROR(ReadMergedVaults(*database_, key_, merged_));
  RETURN_IF_ERROR(network_.ReadMoves());
  for (MergedVault& merged : merged_)
    merged.is_of_predecessor = merged.number <= network_.last_move().merged_before;
  return absl::OkStatus();
}

absl::Status Vault::InOneCommit(const std::function<void()>& work) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  work();
  return transaction.Commit();
}

OfficeLog Vault::MergedLog(const MergedVault& merged) {
  return {*database_, merged.key, merged.number << kMergedShift};
}

// In a vault from before the log, the first line says which records it knows nothing about.
absl::Status Vault::Upgrade(UpgradeProgress& progress, bool lacks_additions) {
  ASSIGN_OR_RETURN(const bool has_tables, HasAllTables(*database_));
  ASSIGN_OR_RETURN(std::optional<uint64_t> shaped, Settings(*database_).Number("shapes below"));
  ASSIGN_OR_RETURN(RecordId next, records_.NextId());
  // Opening must not wait for those who write.
  if (has_tables && shaped == next.value() && !lacks_additions) return absl::OkStatus();
  if (!has_tables || lacks_additions) progress.Begin("adding tables and indexes");
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  // A batch that was committed between those two reads is no trace of an older release.
  ASSIGN_OR_RETURN(shaped, Settings(*database_).Number("shapes below"));
  ASSIGN_OR_RETURN(next, records_.NextId());
  const bool is_current = has_tables && shaped == next.value();
  if (!has_tables || !(is_current || is_on_server())) RETURN_IF_ERROR(AddTables(*database_));
  if (lacks_additions) RETURN_IF_ERROR(MakeAdditions(*database_));
  if (is_current) return transaction.Commit();
  RETURN_IF_ERROR(shapes_.LearnShapes());
  RETURN_IF_ERROR(Settings(*database_).Set(kUpgradeDue, ""));
  // With a damaged head the records can still be read.
  if (const absl::StatusOr<LogHead> head = log_.Head(); head.ok() && head->lines == 0) {
    const OfficeLog::As as(log_, {SystemUser()});
    RETURN_IF_ERROR(log_.Add({Act::kBeginLog, IdRanges::Span(kFirstRecord, next - kFirstRecord)}));
  }
  return transaction.Commit();
}

}  // namespace symbolon::office
