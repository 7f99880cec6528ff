#include "office/vault/vault.h"

#include <fmt/format.h>

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/unlock.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/open_database.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/schema.h"
#include "office/vault/database/upgrade_progress.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/upgrade/upgrade.h"
#include "office/vault/writing/record_writer.h"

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

Vault::Vault(std::unique_ptr<Database> database, VaultKey key)
    : VaultWithSearch(std::move(database), std::move(key)) {}

Vault::~Vault() = default;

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
  vault->opened_for_.emplace(vault->log(), Author{std::move(actor)});
  vault->erasures_file_ =
      ErasuresFile(vault->is_on_server() ? Path(opener.key_file).replace_extension().string() : place);
  UpgradeProgress progress(*vault->database_, is_new ? nullptr : opener.on_upgrade);
  ASSIGN_OR_RETURN(const bool lacks_additions, LacksAdditions(*vault->database_));
  RETURN_IF_ERROR(vault->Upgrade(progress, lacks_additions));
  RETURN_IF_ERROR(AddCaseTable(*vault->database_));
  RETURN_IF_ERROR(vault->shapes().ReadShapeless());
  RETURN_IF_ERROR(vault->CheckNotRestored());
  RETURN_IF_ERROR(vault->database_->CheckKey());  // A re-keying may have begun since it was unlocked.
  RETURN_IF_ERROR(vault->Reload());
  RETURN_IF_ERROR(FinishUpgrade(*vault, progress));
  return vault;
}

absl::Status Vault::Refresh() {
  if (database_->WasReplaced()) return absl::AbortedError(file() + " was moved or replaced: open it again");
  const ReadScope reads = CacheReads();
  ReadAhead(*this).VaultState();
  database_->Expect(sql::kFormat);
  database_->Expect(sql::kSignsOfRestore);
  RETURN_IF_ERROR(IsNew(*database_).status());
  RETURN_IF_ERROR(CheckNotRestored());
  UpgradeProgress progress(*database_, nullptr);
  if (!is_on_server()) {  // a release that notes no shapes may have written to the file
    RETURN_IF_ERROR(Upgrade(progress, /*lacks_additions=*/false));
    RETURN_IF_ERROR(shapes().ReadShapeless());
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

// In a vault from before the log, the first line says which records it knows nothing about.
absl::Status Vault::Upgrade(UpgradeProgress& progress, bool lacks_additions) {
  ASSIGN_OR_RETURN(const bool has_tables, HasAllTables(*database_));
  ASSIGN_OR_RETURN(std::optional<uint64_t> shaped, Settings(*database_).Number("shapes below"));
  ASSIGN_OR_RETURN(RecordId next, records().NextId());
  // Opening must not wait for those who write.
  if (has_tables && shaped == next.value() && !lacks_additions) return absl::OkStatus();
  if (!has_tables || lacks_additions) progress.Begin("adding tables and indexes");
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  // A batch that was committed between those two reads is no trace of an older release.
  ASSIGN_OR_RETURN(shaped, Settings(*database_).Number("shapes below"));
  ASSIGN_OR_RETURN(next, records().NextId());
  const bool is_current = has_tables && shaped == next.value();
  if (!has_tables || !(is_current || is_on_server())) RETURN_IF_ERROR(AddTables(*database_));
  if (lacks_additions) RETURN_IF_ERROR(MakeAdditions(*database_));
  if (is_current) return transaction.Commit();
  RETURN_IF_ERROR(shapes().LearnShapes());
  RETURN_IF_ERROR(Settings(*database_).Set(kUpgradeDue, ""));
  // With a damaged head the records can still be read.
  if (const absl::StatusOr<LogHead> head = log().Head(); head.ok() && head->lines == 0) {
    const OfficeLog::As as(log(), {SystemUser()});
    RETURN_IF_ERROR(log().Add({Act::kBeginLog, IdRanges::Span(kFirstRecord, next - kFirstRecord)}));
  }
  return transaction.Commit();
}

}  // namespace symbolon::office
