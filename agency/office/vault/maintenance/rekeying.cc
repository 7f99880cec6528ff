#include "office/vault/maintenance/rekeying.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>

#include <filesystem>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/vault/base/unlock.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/fence.h"
#include "office/vault/database/schema.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/maintenance/rekeyed_rows.h"
#include "office/vault/maintenance/vault_columns.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::office {
namespace {

// The new key file has this ending until the commit that makes the vault need it.
constexpr char kNewKeyEnding[] = ".new";

// No other connection is bound to this mark, even if it has the new key.
uint64_t MarkWhileRekeying(const VaultKey& key) {
  return key.Mark() ^ 1;
}

std::string ReplacedKeyLine(const VaultKey& key) {
  return fmt::format("replaced:{:016x}", key.NumberHash("replaced key"));
}

absl::Status SetKeyMark(Database& database, uint64_t mark) {
  RETURN_IF_ERROR(Settings(database).Set(kKeyMark, mark));
  database.BindKey(mark);
  return absl::OkStatus();
}

absl::Status StoreRekeyingPlace(Database& database, const RekeyingPlace& place) {
  Writer out;
  out.U64(place.stage).U64(place.next).Vec16(place.setting).U64(place.rows).U64(place.damaged);
  return Settings(database).Set(kRekeying, out.bytes());
}

absl::StatusOr<RekeyingPlace> ReadRekeyingPlace(Database& database) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> stored, Settings(database).Get(kRekeying));
  const Bytes bytes = stored.value_or("");
  Reader in(bytes, "progress of the re-keying");
  RekeyingPlace place{in.U64("stage"), in.U64("next"), std::string(in.Vec16("setting")), in.U64("rows"),
                      in.U64("damaged")};
  RETURN_IF_ERROR(in.ExpectEnd());
  return place;
}

// AddTables brings them back. On a server, the function of each is named after it, unlike those of an administrator's triggers.
absl::Status DropVaultTriggers(Database& database) {
  ASSIGN_OR_RETURN(
      Statement get,
      database.Use(database.is_server() ? SqlText("SELECT format('%I ON %s', tgname, tgrelid::regclass) FROM "
                                                  "pg_trigger WHERE tgfoid::regproc::text = 'on_' || tgname")
                                        : SqlText("SELECT name FROM sqlite_master WHERE type = 'trigger'")));
  for (std::string sql;; sql += fmt::format("DROP TRIGGER {};", get.Blob(0))) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return database.Execute(sql);
  }
}

absl::Status FenceFormerKey(Database& database, std::vector<std::string> tables) {
  tables.insert(tables.end(), {"settings", "batches"});
  for (const KeyedTable& table : KeyedTables()) tables.emplace_back(table.name);
  return FenceTables(database, tables);
}

// The failed transaction can read nothing more, so this takes another connection.
absl::Status NameBlockingSession(Vault& vault, absl::Status failure) {
  if (!vault.is_on_server() || !absl::IsUnavailable(failure)) return failure;
  ASSIGN_OR_RETURN(const auto database, vault.storage().Connect());
  ASSIGN_OR_RETURN(
      Statement get,
      database->Use("SELECT application_name, pid FROM pg_locks JOIN pg_stat_activity USING (pid) "
                    "JOIN pg_class ON pg_class.oid = relation WHERE granted AND datname = current_database() "
                    "AND relnamespace = to_regnamespace(quote_ident(current_schema())) "
                    "ORDER BY application_name LIKE 'symbolon%', xact_start LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  if (!found) return failure;
  return WithReason(
      absl::UnavailableError(fmt::format(
          "nothing was changed, because \"{}\" (database session {}) is using the vault's tables. "
          "Run this command again when that has ended",
          get.Blob(0), get.Integer(1))),
      "database_unavailable");
}

absl::Status PauseForRekeying(Database& database, const VaultKey& key) {
  ASSIGN_OR_RETURN(const std::vector<std::string> disposable, DisposableTables(database));
  // While this waits for a table, as it does during a dump, all readers of that table wait behind it.
  if (database.is_server()) RETURN_IF_ERROR(database.Execute("SET LOCAL lock_timeout = '2s'"));
  RETURN_IF_ERROR(RefuseOlderPrograms(database));
  RETURN_IF_ERROR(DropVaultTriggers(database));
  for (const std::string& table : disposable)
    RETURN_IF_ERROR(database.Execute((database.is_server() ? "TRUNCATE " : "DELETE FROM ") + table));
  RETURN_IF_ERROR(StoreRekeyingPlace(database, {}));
  RETURN_IF_ERROR(SetKeyMark(database, MarkWhileRekeying(key)));
  return FenceFormerKey(database, disposable);
}

absl::StatusOr<Bytes> LockWithNewPassphrase(const VaultKey& key, ByteView former_lock, const Opener& next) {
  ASSIGN_OR_RETURN(std::string passphrase, next.ask_passphrase());
  const WipeOnExit wipe(passphrase);
  if (VaultKey::Unlock(former_lock, {"", [&] { return passphrase; }}).ok())
    return absl::InvalidArgumentError(
        "whoever knows the old passphrase would get the new key: choose another one");
  return key.LockWithPassphrase(passphrase);
}

absl::StatusOr<Bytes> LockWithNewFile(Vault& vault, const VaultKey& key, const std::string& key_file) {
  RETURN_IF_ERROR(vault.backups().RetireKeyFile(key_file));
  // What an interrupted attempt has left may have been stolen since.
  const std::string file = key_file + kNewKeyEnding;
  if (std::remove(file.c_str()) != 0 && errno != ENOENT) return files::ErrnoStatus(errno, "removing", file);
  return key.LockWithFile(file);
}

absl::StatusOr<VaultKey> UnlockWhileRekeying(ByteView lock, const Opener& next) {
  const std::string file = next.key_file + kNewKeyEnding;
  if (!VaultKey::NeedsPassphrase(lock) && VaultKey::Unlock(lock, {file, {}}).ok()) {
    if (std::rename(file.c_str(), next.key_file.c_str()) != 0)
      return files::ErrnoStatus(errno, "renaming", file);
    RETURN_IF_ERROR(files::SyncDirectory(std::filesystem::absolute(file).parent_path().string()));
  }
  absl::StatusOr<VaultKey> key = VaultKey::Unlock(lock, next);
  RETURN_IF_ERROR(Annotate(
      key.status(), "going on needs the new passphrase, or the key file of the machine that has begun"));
  return key;
}

absl::Status EndRekeyingPause(Vault& vault) {
  Database& database = vault.storage().database();
  const OfficeLog::As as(vault.log(), {SystemUser()});
  RETURN_IF_ERROR(AddTables(database));
  RETURN_IF_ERROR(ReplaceNoticeKey(vault, NowMs()));
  RETURN_IF_ERROR(Settings(database).Remove(kRekeying));
  return SetKeyMark(database, vault.key().Mark());
}

}  // namespace

absl::Status BeginRekeying(Vault& vault, const Opener& next) {
  Database& database = vault.storage().database();
  const VaultKey key = vault.key().Next();
  ASSIGN_OR_RETURN(Bytes lock, LockOfVault(database));
  const bool has_passphrase = VaultKey::NeedsPassphrase(lock);
  if (has_passphrase) {  // No writer waits while a person types.
    ASSIGN_OR_RETURN(lock, LockWithNewPassphrase(key, lock, next));
  }
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  const absl::Cleanup stay_with_former_key = [&] { database.BindKey(vault.key().Mark()); };
  RETURN_IF_ERROR(vault.log().Add({Act::kChangeLock, {}, "new key"}));
  RETURN_IF_ERROR(KeepNoticeKeys(vault));
  RETURN_IF_ERROR(NameBlockingSession(vault, PauseForRekeying(database, key)));
  if (!has_passphrase) {
    ASSIGN_OR_RETURN(lock, LockWithNewFile(vault, key, next.key_file));
  }
  RETURN_IF_ERROR(Settings(database).Set("key", lock));
  RETURN_IF_ERROR(AddErasures({ReplacedKeyLine(vault.key())}, vault.erasures_file()));
  return transaction.Commit();
}

absl::StatusOr<bool> IsBeingRekeyed(Database& database) {
  return Settings(database).Has(kRekeying);
}

absl::StatusOr<RekeyedVault> FinishRekeying(std::unique_ptr<Database> database, const Opener& next,
                                            const OnMoving& on_progress) {
  ASSIGN_OR_RETURN(const Bytes lock, LockOfVault(*database));
  ASSIGN_OR_RETURN(VaultKey key, UnlockWhileRekeying(lock, next));
  Vault vault(std::move(database), std::move(key));
  Database& tables = vault.storage().database();
  tables.BindKey(MarkWhileRekeying(vault.key()));
  tables.SetDeadlines(false);
  RekeyingPlace place;
  for (bool more = true; more;) {
    ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
    ASSIGN_OR_RETURN(place, ReadRekeyingPlace(tables));  // The command may be running twice.
    ASSIGN_OR_RETURN(more, RekeyPiece(vault, place, on_progress));
    RETURN_IF_ERROR(more ? StoreRekeyingPlace(tables, place) : EndRekeyingPause(vault));
    RETURN_IF_ERROR(transaction.Commit());
  }
  RETURN_IF_ERROR(tables.PurgeDeleted());
  ASSIGN_OR_RETURN(auto former, vault.backups().RetiredKeyFiles(next.key_file));
  return RekeyedVault{VaultKey::NeedsPassphrase(lock) ? "" : next.key_file, std::move(former),
                      ToHex(vault.log().Signer().public_key()), place.damaged};
}

absl::StatusOr<bool> HasReplacedKey(Vault& vault) {
  ASSIGN_OR_RETURN(const std::set<std::string> lines, RecoveryNotes(vault).Erasures());
  return lines.contains(ReplacedKeyLine(vault.key()));
}

}  // namespace symbolon::office
