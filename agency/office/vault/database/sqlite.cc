#include "office/vault/database/sqlite.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sqlite3.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <map>
#include <thread>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/file_descriptor.h"
#include "files/lock.h"

namespace symbolon::office {
namespace {

constexpr int kWaitForOthersMs = 60'000;
constexpr char kTemporaryFile[] = "a temporary file in $TMPDIR or /var/tmp";

// A connection knows no file name if it is to a temporary file, or has failed to open. The error then names `otherwise`.
absl::Status ErrorOf(sqlite3* connection, const char* otherwise = kTemporaryFile) {
  const char* const file = sqlite3_db_filename(connection, "main");
  const std::string what =
      fmt::format("{}: {}", file != nullptr && *file != '\0' ? file : otherwise, sqlite3_errmsg(connection));
  switch (sqlite3_errcode(connection) & 0xff) {
    case SQLITE_BUSY:
      return absl::UnavailableError(what + ": another command works with it; try again");
    case SQLITE_AUTH:
      return KeyIsReplaced();
    case SQLITE_CORRUPT:
      return absl::DataLossError(what + ": restore a backup of it");
    case SQLITE_NOTADB:
      return absl::DataLossError(
          what + ": restore a backup of it. A backup itself opens only with `symbolon records restore`");
    case SQLITE_FULL:
      return WithReason(
          absl::ResourceExhaustedError(what + ": free some space and run the same command again"), kDiskFull);
    case SQLITE_CANTOPEN:
    case SQLITE_PERM:
    case SQLITE_READONLY:
      return absl::FailedPreconditionError(what + ": may you write this file and its folder?");
    default:
      return absl::InternalError(what);
  }
}

// Before 3.51.3, a checkpoint that meets another connection's write can lose commits (sqlite.org/wal.html, "The WAL-Reset
// Bug"). So both take turns. SQLite has no lock of its own on the log's file, and keeps that while a connection is open.
class WriteTurn {
 public:
  // Before a statement that writes or makes a checkpoint.
  absl::Status Take(sqlite3* connection) {
    constexpr int kFirstWithoutRace = 3'051'003;
    if (is_taken_ || sqlite3_libversion_number() >= kFirstWithoutRace) return absl::OkStatus();
    const char* const file = sqlite3_db_filename(connection, "main");
    if (file == nullptr || *file == '\0') return absl::OkStatus();
    if (!log_.valid()) log_ = files::FileDescriptor(open(sqlite3_filename_wal(file), O_RDWR | O_CLOEXEC));
    if (!log_.valid()) return absl::OkStatus();  // it has no log
    for (int waited_ms = 0; flock(log_.get(), LOCK_EX | LOCK_NB) != 0; waited_ms += kPauseMs) {
      if (errno != EWOULDBLOCK && errno != EINTR) return files::ErrnoStatus(errno, "locking", file);
      if (waited_ms >= kWaitForOthersMs)
        return absl::UnavailableError(
            fmt::format("{}: database is locked: another command works with it; try again", file));
      std::this_thread::sleep_for(std::chrono::milliseconds(kPauseMs));
    }
    is_taken_ = true;
    return absl::OkStatus();
  }

  // After any statement. A commit has made its checkpoint by then.
  void EndIfDone(sqlite3* connection) {
    if (!is_taken_ || sqlite3_txn_state(connection, "main") == SQLITE_TXN_WRITE) return;
    flock(log_.get(), LOCK_UN);
    is_taken_ = false;
  }

 private:
  static constexpr int kPauseMs = 2;

  files::FileDescriptor log_;
  bool is_taken_ = false;
};

class SqliteStatement final : public Statement::Prepared {
 public:
  SqliteStatement(sqlite3_stmt* statement, WriteTurn& turn)
      : statement_(statement, sqlite3_finalize),
        connection_(sqlite3_db_handle(statement)),
        turn_(turn),
        writes_(sqlite3_stmt_readonly(statement) == 0) {}

  void Restart() override {
    sqlite3_reset(statement_.get());
    turn_.EndIfDone(connection_);
  }
  void Unbind() override { sqlite3_clear_bindings(statement_.get()); }
  void Bind(int parameter, uint64_t value) override {
    sqlite3_bind_int64(statement_.get(), parameter + 1, static_cast<sqlite3_int64>(value));
  }
  void Bind(int parameter, ByteView value) override {
    // A null pointer would be the value NULL.
    sqlite3_bind_blob64(statement_.get(), parameter + 1, value.empty() ? "" : value.data(), value.size(),
                        SQLITE_STATIC);
  }

  absl::StatusOr<bool> Step() override {
    if (writes_) RETURN_IF_ERROR(turn_.Take(connection_));
    const int result = sqlite3_step(statement_.get());
    turn_.EndIfDone(connection_);
    if (result == SQLITE_ROW) return true;
    if (result == SQLITE_DONE) return false;
    return ErrorOf(connection_);
  }

  bool IsNull(int column) const override {
    return sqlite3_column_type(statement_.get(), column) == SQLITE_NULL;
  }
  uint64_t Integer(int column) const override {
    return static_cast<uint64_t>(sqlite3_column_int64(statement_.get(), column));
  }
  ByteView Blob(int column) const override {
    const void* const data = sqlite3_column_blob(statement_.get(), column);
    return {static_cast<const char*>(data),
            static_cast<size_t>(sqlite3_column_bytes(statement_.get(), column))};
  }

 private:
  std::unique_ptr<sqlite3_stmt, decltype(&sqlite3_finalize)> statement_;
  sqlite3* const connection_;
  WriteTurn& turn_;
  const bool writes_;
};

// The triggers of a re-keyed vault call this with its kKeyMark. So they also stop a write outside a Transaction.
void CheckKeyInTrigger(sqlite3_context* call, int /*count*/, sqlite3_value** arguments) {
  if (!static_cast<Database*>(sqlite3_user_data(call))->FitsKey(sqlite3_value_int64(arguments[0])))
    sqlite3_result_error_code(call, SQLITE_AUTH);
}

class Sqlite final : public Database {
 public:
  explicit Sqlite(std::string file) : file_(std::move(file)) {}
  ~Sqlite() override {
    statements_.clear();
    sqlite3_close(connection_);
  }

  absl::Status Open(const char* path, int more_flags, const std::string& settings) {
    const int flags =
        SQLITE_OPEN_READWRITE | SQLITE_OPEN_EXRESCODE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_URI | more_flags;
    if (sqlite3_open_v2(path, &connection_, flags, nullptr) != SQLITE_OK)
      return ErrorOf(connection_, file_.c_str());
    sqlite3_busy_timeout(connection_, kWaitForOthersMs);
    sqlite3_create_function(connection_, "check_vault_key", 1, SQLITE_UTF8 | SQLITE_INNOCUOUS,
                            static_cast<Database*>(this), CheckKeyInTrigger, nullptr, nullptr);
    return ExecuteOutOfTurn(settings);
  }

  const std::string& file() const override { return file_; }
  bool is_server() const override { return false; }
  bool WasReplaced() const override {
    int has_moved = 0;
    return sqlite3_file_control(connection_, "main", SQLITE_FCNTL_HAS_MOVED, &has_moved) != SQLITE_OK ||
           has_moved != 0;
  }
  absl::StatusOr<std::unique_ptr<Database>> Connect() const override {
    return OpenSqlite(file_, /*create=*/false);
  }

  absl::StatusOr<Statement> Use(SqlText sql) override {
    if (const auto known = statements_.find(sql.c_str()); known != statements_.end())
      return Statement(known->second);
    sqlite3_stmt* prepared = nullptr;
    if (sqlite3_prepare_v3(connection_, sql.c_str(), -1, SQLITE_PREPARE_PERSISTENT, &prepared, nullptr) !=
        SQLITE_OK)
      return ErrorOf(connection_);
    return Statement(statements_.try_emplace(sql.c_str(), prepared, turn_).first->second);
  }

  absl::Status Execute(const std::string& sql) override {
    for (const char* rest = sql.c_str(); *rest != '\0';) {
      sqlite3_stmt* prepared = nullptr;
      if (sqlite3_prepare_v2(connection_, rest, -1, &prepared, &rest) != SQLITE_OK)
        return ErrorOf(connection_);
      if (prepared == nullptr) continue;  // only white space was left
      SqliteStatement statement(prepared, turn_);
      RETURN_IF_ERROR(Statement(statement).Integers().status());
    }
    return absl::OkStatus();
  }

  // Many in one statement, because each run of it builds a table for the condition of a partial index.
  absl::Status Insert(const char* table, const Rows& rows) override {
    return InsertInParts("INSERT OR FAIL", table, rows, {64, 1});
  }

  absl::StatusOr<uint64_t> StoredFormat() override {
    ASSIGN_OR_RETURN(Statement version, Use("PRAGMA user_version"));
    RETURN_IF_ERROR(version.Step().status());
    return version.Integer(0);
  }
  absl::Status StoreFormat(uint64_t format) override {
    return Execute(fmt::format("PRAGMA user_version = {}", format));
  }

  // The write-ahead log would keep what was erased until it is overwritten. The checkpoint waits for all readers, and blocks
  // all writers meanwhile. So it gives way to a long read, such as a backup.
  absl::Status PurgeLog() override {
    constexpr int kWaitForReadersMs = 250;
    sqlite3_busy_timeout(connection_, kWaitForReadersMs);
    absl::Status purged = Execute("PRAGMA wal_checkpoint(TRUNCATE)");
    sqlite3_busy_timeout(connection_, kWaitForOthersMs);
    return purged;
  }

  absl::Status CopyInto(VirtualFile& file) {
    return WithSqliteUri(
        file, [this](const std::string& uri) { return ExecuteOutOfTurn("VACUUM INTO '" + uri + "'"); });
  }

 private:
  // For what does not write into this database's log.
  absl::Status ExecuteOutOfTurn(const std::string& sql) {
    return sqlite3_exec(connection_, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK
               ? absl::OkStatus()
               : ErrorOf(connection_);
  }

  absl::Status Begin(bool writes) override { return Execute(writes ? "BEGIN IMMEDIATE" : "BEGIN"); }
  absl::Status End(bool commits) override { return Execute(commits ? "COMMIT" : "ROLLBACK"); }
  bool IsInTransaction() const override { return sqlite3_get_autocommit(connection_) == 0; }

  std::string file_;
  sqlite3* connection_ = nullptr;
  WriteTurn turn_;
  std::map<const char*, SqliteStatement> statements_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<Database>> OpenSqlite(const std::string& file, bool create) {
  if (create && !files::FileExists(file)) {  // SQLite would let others read it
    // A desk may still hold the log of a vault that was moved away. It must not become the log of the new one.
    const auto lock = files::LockFolder(std::filesystem::absolute(file).parent_path().string());
    std::error_code none;
    for (const char* const ending : {"-wal", "-shm"}) {
      if (lock.ok() && !files::FileExists(file))
        std::filesystem::rename(file + ending, file + ".former" + ending, none);
    }
    // A file that is there must not be opened and closed here: that would end the locks of this process's other connections.
    const int made = open(file.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (made < 0 && errno != EEXIST) return files::ErrnoStatus(errno, "creating", file);
    if (made >= 0) close(made);
  }
  auto database = std::make_unique<Sqlite>(file);
  RETURN_IF_ERROR(
      database->Open(file.c_str(), 0,
                     "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;"
                     "PRAGMA temp_store = MEMORY; PRAGMA cache_size = -32768; PRAGMA schema_version"));
  return database;
}

absl::StatusOr<std::unique_ptr<Database>> OpenTemporarySqlite() {
  auto database = std::make_unique<Sqlite>(kTemporaryFile);
  RETURN_IF_ERROR(
      database->Open("", SQLITE_OPEN_CREATE, "PRAGMA journal_mode = OFF; PRAGMA secure_delete = OFF; BEGIN"));
  return database;
}

absl::Status CopySqlite(Database& database, VirtualFile& file) {
  return dynamic_cast<Sqlite&>(database).CopyInto(file);
}

absl::StatusOr<std::vector<std::string>> SqliteTables(Database& database) {
  ASSIGN_OR_RETURN(
      Statement get,
      database.Use("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*'"));
  for (std::vector<std::string> names;; names.emplace_back(get.Blob(0))) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return names;
  }
}

// The quick check of SQLite 3.40 finds false NULLs in a table without rowid whose key has another order than its columns.
absl::Status CheckSqlitePages(const std::string& file) {
  ASSIGN_OR_RETURN(const std::unique_ptr<Database> database, OpenSqlite(file, /*create=*/false));
  ASSIGN_OR_RETURN(Statement check, database->Use("PRAGMA integrity_check(1)"));
  ASSIGN_OR_RETURN(const bool has_answer, check.Step());
  return has_answer && check.Blob(0) == "ok" ? absl::OkStatus() : absl::DataLossError(file);
}

absl::Status FreezeSqlite(Database& database) {
  for (const auto& [change, table] : {std::pair("INSERT", "log"),
                                      {"INSERT", "batches"},
                                      {"UPDATE", "records"},
                                      {"INSERT", "settings"},
                                      {"INSERT", "events"}}) {
    RETURN_IF_ERROR(
        database.Execute(fmt::format("CREATE TRIGGER IF NOT EXISTS frozen_{1} BEFORE {0} ON {1} BEGIN SELECT "
                                     "RAISE(ABORT, 'this vault has moved to a "
                                     "database: start this program again'); END",
                                     change, table)));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
