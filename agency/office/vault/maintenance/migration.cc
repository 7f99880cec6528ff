#include "office/vault/maintenance/migration.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/vault/base/unlock.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/schema.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/search/postgres_index.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/staff/staff.h"
#include "office/vault/upgrade/upgrade.h"

namespace symbolon::office {
namespace {

constexpr char kVaultId[] = "vault id";

struct CopiedTable {
  std::string name;
  std::string first_column;
  std::vector<bool> is_number;  // of each column
};

absl::StatusOr<CopiedTable> Describe(Database& target, const std::string& name) {
  ASSIGN_OR_RETURN(Statement get,
                   target.Use("SELECT attname, atttypid = 'bigint'::regtype FROM pg_attribute WHERE "
                              "attrelid = to_regclass(?) AND attnum > 0 ORDER BY attnum"));
  CopiedTable table{name, "", {}};
  for (get.Bind(0, ByteView(name));; table.is_number.push_back(get.Integer(1) != 0)) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    if (table.is_number.empty()) table.first_column = get.Blob(0);
  }
  if (!table.is_number.empty()) return table;
  return absl::FailedPreconditionError(
      fmt::format("the vault has a table {} that this program does not know: use the newest version", name));
}

// Those whose first column is from ?1 to ?2. A table without a number in front is one piece.
std::string PieceOf(const CopiedTable& table) {
  return fmt::format("FROM {} WHERE {} BETWEEN ?1 AND ?2", table.name,
                     table.is_number[0] ? table.first_column : "CAST(0 AS BIGINT)");
}

using TableRows = std::vector<std::vector<Rows::Value>>;

absl::StatusOr<TableRows> ReadPiece(Database& database, const CopiedTable& table, uint64_t first,
                                    uint64_t last) {
  ASSIGN_OR_RETURN(Statement get, database.Use(SqlText::Intern("SELECT * " + PieceOf(table))));
  get.Bind(0, first).Bind(1, last);
  TableRows rows;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    auto& row = rows.emplace_back(table.is_number.size());
    for (int i = 0; std::cmp_less(i, row.size()); ++i) {
      if (get.IsNull(i)) continue;
      row[i] = table.is_number[i] ? Rows::Value(get.Integer(i)) : Rows::Value(Bytes(get.Blob(i)));
    }
  }
  std::sort(rows.begin(), rows.end());
  return rows;
}

}  // namespace

class Migration {
 public:
  Migration(Vault& source, Database& target, const OnMoving& on_progress)
      : source_(source), target_(target), on_progress_(on_progress) {}

  absl::Status Run() {
    Database& file = source_.storage().database();
    RETURN_IF_ERROR(CopyAll(/*is_final=*/false));
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(file));
    RETURN_IF_ERROR(source_.log().Add({Act::kMigrate}));
    RETURN_IF_ERROR(CopyAll(/*is_final=*/true));
    RETURN_IF_ERROR(MarkMoved(file));
    return transaction.Commit();
  }

  static absl::StatusOr<uint64_t> Finish(std::unique_ptr<Database> target, VaultKey key, bool is_repeated) {
    Vault vault(std::move(target), std::move(key));
    Database& database = vault.storage().database();
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(database));
    ASSIGN_OR_RETURN(const uint64_t format, database.Format());
    ASSIGN_OR_RETURN(const RecordId next, vault.records().NextId());
    if (format != kFormatUnfinished) return next - kFirstRecord;
    RETURN_IF_ERROR(database.SetFormat(kSharedFormat));
    RETURN_IF_ERROR(MakeAdditions(database));
    for (const char* const table : {"refusals", "twins"})
      RETURN_IF_ERROR(database.Execute(
          fmt::format("SELECT setval(pg_get_serial_sequence('{0}', 'id'), max(id)) FROM {0}", table)));
    RETURN_IF_ERROR(Staff(vault).MoveToTable());
    RETURN_IF_ERROR(CompleteLogIndex(vault));
    if (is_repeated) {  // The database may have been in use, and then restored to this point.
      RETURN_IF_ERROR(AddRestoreCause(database));
      RETURN_IF_ERROR(RecoveryNotes(vault).BeginRestoring(kNoRecord));
    }
    RETURN_IF_ERROR(database.Execute("ANALYZE records, batches, record_keys"));
    RETURN_IF_ERROR(transaction.Commit());
    return next - kFirstRecord;
  }

 private:
  // A trigger deletes rows only in tables that come earlier in the alphabet.
  absl::Status CopyAll(bool is_final) {
    ASSIGN_OR_RETURN(std::vector<std::string> names, SqliteTables(source_.storage().database()));
    std::ranges::sort(names, std::greater());
    ASSIGN_OR_RETURN(const RecordId end, source_.records().NextId());
    for (const std::string& name : names) {
      if (name == "words" || name == "runs" || name == "buckets" || name == "mentions") continue;  // indexes
      ASSIGN_OR_RETURN(const CopiedTable table, Describe(target_, name));
      for (uint64_t first = 0, last = 0; last != INT64_MAX; first = last + 1) {
        ASSIGN_OR_RETURN(const Transaction reading, Transaction::BeginReading(source_.storage().database()));
        ASSIGN_OR_RETURN(last, EndOfPiece(table, first));
        RETURN_IF_ERROR(CopyPiece(table, first, last, is_final));
        if (name == "records")
          on_progress_(is_final ? "comparing" : "copying", std::min(last, end - kFirstRecord),
                       end - kFirstRecord);
      }
    }
    return absl::OkStatus();
  }

  absl::StatusOr<uint64_t> EndOfPiece(const CopiedTable& table, uint64_t first) {
    if (!table.is_number[0]) return INT64_MAX;
    ASSIGN_OR_RETURN(Statement get, source_.storage().database().Use(SqlText::Intern(fmt::format(
                                        "SELECT {0} FROM {1} WHERE {0} >= ? ORDER BY {0} LIMIT 1 OFFSET 8191",
                                        table.first_column, table.name))));
    ASSIGN_OR_RETURN(const bool found, get.Bind(0, first).Step());
    return found ? get.Integer(0) : INT64_MAX;
  }

  absl::Status CopyPiece(const CopiedTable& table, uint64_t first, uint64_t last, bool is_final) {
    ASSIGN_OR_RETURN(const TableRows wanted, ReadPiece(source_.storage().database(), table, first, last));
    ASSIGN_OR_RETURN(TableRows there, ReadPiece(target_, table, first, last));
    if (there == wanted) return absl::OkStatus();
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(target_));
    // Another migration of the same file may have finished, and the database be in use.
    ASSIGN_OR_RETURN(const uint64_t format, target_.Format());
    if (format != kFormatUnfinished)
      return absl::AbortedError("another migration has filled the database meanwhile");
    RETURN_IF_ERROR(target_.Run(SqlText::Intern("DELETE " + PieceOf(table)), first, last));
    Rows rows{table.is_number.size()};
    for (const auto& row : wanted) rows.values.insert(rows.values.end(), row.begin(), row.end());
    RETURN_IF_ERROR(target_.Insert(table.name.c_str(), rows));
    if (table.name == "records") {
      ASSIGN_OR_RETURN(
          const std::vector<IndexedRecord> keys,
          source_.search().KeysBetween(RecordId(first), std::min<uint64_t>(last, INT64_MAX - 1) - first + 1));
      RETURN_IF_ERROR(PostgresIndex(target_).RemoveBetween(first, last));
      RETURN_IF_ERROR(PostgresIndex(target_).Add(keys));
    }
    RETURN_IF_ERROR(transaction.Commit());
    if (!is_final) return absl::OkStatus();
    ASSIGN_OR_RETURN(there, ReadPiece(target_, table, first, last));
    if (there == wanted) return absl::OkStatus();
    return absl::DataLossError(
        fmt::format("{} does not keep the table {} as it was written. The vault stays in its file",
                    target_.file(), table.name));
  }

  Vault& source_;
  Database& target_;
  const OnMoving& on_progress_;
};

absl::Status MarkMoved(Database& file) {
  ASSIGN_OR_RETURN(const bool is_frozen, Settings(file).Has("format before moving"));
  if (!is_frozen) {
    ASSIGN_OR_RETURN(const uint64_t format, file.Format());
    RETURN_IF_ERROR(Settings(file).Set("format before moving", format));
    RETURN_IF_ERROR(FreezeSqlite(file));
  }
  return file.SetFormat(kFormatMoved);
}

absl::StatusOr<uint64_t> MigrateVault(const std::string& file, const std::string& url, const Opener& opener,
                                      const OnMoving& on_progress) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> target, OpenPostgres(url));
  target->SetDeadlines(false);
  absl::StatusOr<std::unique_ptr<Vault>> source = Vault::Open(file, opener, /*create=*/true, SystemUser());
  if (ReasonOf(source.status()) != "vault_moved") RETURN_IF_ERROR(source.status());
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> old, OpenSqlite(file, /*create=*/false));
  ASSIGN_OR_RETURN(VaultKey key, UnlockDatabase(*old, {opener.key_file, opener.ask_passphrase,
                                                       source.ok() ? &(*source)->key() : nullptr}));
  const uint64_t id = key.first().NumberHash(kVaultId);
  ASSIGN_OR_RETURN(uint64_t format, target->Format());
  if (source.ok()) RETURN_IF_ERROR(Settings(*old).Set(kVaultId, id));
  if (format == 0 && source.ok()) {
    ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*target));
    ASSIGN_OR_RETURN(const bool has_tables,
                     target->HasRow("SELECT 1 FROM pg_tables WHERE schemaname = current_schema() LIMIT 1"));
    if (has_tables)
      return absl::FailedPreconditionError(target->file() + " has other tables: name an empty database");
    RETURN_IF_ERROR(MakeFirstTables(*target));
    RETURN_IF_ERROR(AddTables(*target));
    RETURN_IF_ERROR(Settings(*target).Set(kVaultId, id));
    RETURN_IF_ERROR(target->SetFormat(format = kFormatUnfinished));
    RETURN_IF_ERROR(transaction.Commit());
  }
  ASSIGN_OR_RETURN(const std::optional<uint64_t> there,
                   format == 0 ? std::optional<uint64_t>() : Settings(*target).Number(kVaultId));
  if (there != id) {
    return absl::FailedPreconditionError(
        source.ok() ? target->file() +
                          " has another vault. To add this one to it, run the command with that vault's "
                          "profile and --merge"
                    : fmt::format("{} has moved to another database than {}", file, target->file()));
  }
  if (source.ok() && format != kFormatUnfinished)
    return absl::FailedPreconditionError(
        fmt::format("this vault is in {} already, and {} is an old copy of it", target->file(), file));
  if (source.ok()) RETURN_IF_ERROR(Migration(**source, *target, on_progress).Run());
  return Migration::Finish(std::move(target), std::move(key), /*is_repeated=*/!source.ok());
}

}  // namespace symbolon::office
