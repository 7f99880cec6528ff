#include "office/vault/sqlite.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "base/status_macros.h"
#include "files/atomic_file.h"

namespace symbolon::office {
namespace {

constexpr int kWaitForOthersMs = 60'000;
constexpr char kTemporaryFile[] = "a temporary file in $TMPDIR or /var/tmp";

absl::Status ErrorOf(sqlite3* connection) {
  const char* const file = sqlite3_db_filename(connection, "main");
  const std::string what = fmt::format("{}: {}", file != nullptr && *file != '\0' ? file : kTemporaryFile,
                                       sqlite3_errmsg(connection));
  switch (sqlite3_errcode(connection) & 0xff) {
    case SQLITE_BUSY:
      return absl::UnavailableError(what + ": another command works with it; try again");
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
      return absl::DataLossError(what + ": restore a backup of it");
    case SQLITE_FULL:
      return absl::ResourceExhaustedError(what + ": free some space and run the same command again");
    case SQLITE_CANTOPEN:
    case SQLITE_PERM:
    case SQLITE_READONLY:
      return absl::FailedPreconditionError(what + ": may you write this file and its folder?");
    default:
      return absl::InternalError(what);
  }
}

}  // namespace

Statement& Statement::Restart() {
  sqlite3_reset(statement_.get());
  return *this;
}

Statement& Statement::Bind(int parameter, uint64_t value) {
  sqlite3_bind_int64(statement_.get(), parameter + 1, static_cast<sqlite3_int64>(value));
  return *this;
}

Statement& Statement::Bind(int parameter, std::optional<uint64_t> value) {
  return value ? Bind(parameter, *value) : *this;  // not bound: NULL
}

Statement& Statement::Bind(int parameter, ByteView value) {
  // A null pointer would be the value NULL.
  sqlite3_bind_blob64(statement_.get(), parameter + 1, value.empty() ? "" : value.data(), value.size(),
                      SQLITE_STATIC);
  return *this;
}

absl::StatusOr<bool> Statement::Step() {
  const int result = sqlite3_step(statement_.get());
  if (result == SQLITE_ROW) return true;
  if (result == SQLITE_DONE) return false;
  return ErrorOf(sqlite3_db_handle(statement_.get()));
}

absl::StatusOr<std::vector<uint64_t>> Statement::Integers() {
  for (std::vector<uint64_t> all;;) {
    ASSIGN_OR_RETURN(const bool more, Step());
    if (!more) return all;
    all.push_back(Integer(0));
  }
}

uint64_t Statement::Integer(int column) const {
  return static_cast<uint64_t>(sqlite3_column_int64(statement_.get(), column));
}

std::optional<uint64_t> Statement::MaybeInteger(int column) const {
  if (sqlite3_column_type(statement_.get(), column) == SQLITE_NULL) return std::nullopt;
  return Integer(column);
}

ByteView Statement::Blob(int column) const {
  const void* const data = sqlite3_column_blob(statement_.get(), column);
  return {static_cast<const char*>(data),
          static_cast<size_t>(sqlite3_column_bytes(statement_.get(), column))};
}

absl::StatusOr<std::unique_ptr<Sqlite>> Sqlite::Open(const std::string& file, bool create) {
  auto database = std::unique_ptr<Sqlite>(new Sqlite(file));
  if (create) {  // SQLite would let others read it
    // A file that is there must not be opened and closed here: that would end the locks of this process's other connections.
    const int made = open(file.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (made < 0 && errno != EEXIST) return files::ErrnoStatus(errno, "creating", file);
    if (made >= 0) close(made);
  }
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_EXRESCODE | SQLITE_OPEN_NOMUTEX;
  if (sqlite3_open_v2(file.c_str(), &database->connection_, flags, nullptr) != SQLITE_OK) {
    return ErrorOf(database->connection_);
  }
  sqlite3_busy_timeout(database->connection_, kWaitForOthersMs);
  RETURN_IF_ERROR(
      database->Execute("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON;"
                        "PRAGMA temp_store = MEMORY; PRAGMA cache_size = -32768"));
  return database;
}

absl::StatusOr<std::unique_ptr<Sqlite>> Sqlite::OpenTemporary() {
  auto database = std::unique_ptr<Sqlite>(new Sqlite(kTemporaryFile));
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_EXRESCODE | SQLITE_OPEN_NOMUTEX;
  if (sqlite3_open_v2("", &database->connection_, flags, nullptr) != SQLITE_OK)
    return ErrorOf(database->connection_);
  RETURN_IF_ERROR(database->Execute("PRAGMA journal_mode = OFF; PRAGMA secure_delete = OFF; BEGIN"));
  return database;
}

Sqlite::~Sqlite() {
  for (const auto& [sql, statement] : statements_) sqlite3_finalize(statement);
  sqlite3_close(connection_);
}

absl::StatusOr<Statement> Sqlite::Use(const char* sql) {
  sqlite3_stmt*& prepared = statements_[sql];
  if (prepared == nullptr &&
      sqlite3_prepare_v3(connection_, sql, -1, SQLITE_PREPARE_PERSISTENT, &prepared, nullptr) != SQLITE_OK) {
    return ErrorOf(connection_);
  }
  Statement statement;
  statement.statement_.reset(prepared);
  return statement;
}

absl::Status Sqlite::Execute(const std::string& sql) {
  if (sqlite3_exec(connection_, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK) return absl::OkStatus();
  return ErrorOf(connection_);
}

absl::StatusOr<Transaction> Transaction::Begin(Sqlite& database) {
  RETURN_IF_ERROR(database.Execute("BEGIN IMMEDIATE"));
  return Transaction(&database);
}

absl::StatusOr<Transaction> Transaction::BeginReading(Sqlite& database) {
  if (sqlite3_get_autocommit(database.connection_) == 0) return Transaction(nullptr);
  RETURN_IF_ERROR(database.Execute("BEGIN"));
  return Transaction(&database);
}

Transaction::~Transaction() {
  // After some errors there is nothing to take back.
  if (database_ != nullptr) database_->Execute("ROLLBACK").IgnoreError();
}

absl::Status Transaction::Commit() {
  RETURN_IF_ERROR(database_->Execute("COMMIT"));
  database_ = nullptr;
  return absl::OkStatus();
}

}  // namespace symbolon::office
