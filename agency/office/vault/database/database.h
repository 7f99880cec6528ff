#pragma once
// The SQL interface that sqlite.h and postgres.h implement. Statements are written once, in the SQL that both know.
// Tables and triggers are written for SQLite. sql_text.h explains the `+ 0` in many statements.

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/bytes.h"
#include "base/status_macros.h"
#include "office/model/ids.h"
#include "office/vault/database/sql_text.h"

namespace symbolon::office {

// One use of a statement. Parameters and columns count from 0. Binding copies nothing: what is bound must live until
// the statement has run. Not thread-safe.
class Statement {
 public:
  // A prepared statement, which each database backend implements. The connection owns the object.
  class Prepared {
   public:
    virtual ~Prepared() = default;
    virtual void Restart() = 0;
    virtual void Unbind() = 0;  // This sets all parameters to NULL.
    virtual void Bind(int parameter, uint64_t value) = 0;
    virtual void Bind(int parameter, ByteView value) = 0;
    virtual absl::StatusOr<bool> Step() = 0;
    virtual bool IsNull(int column) const = 0;
    virtual uint64_t Integer(int column) const = 0;
    virtual ByteView Blob(int column) const = 0;
  };
  explicit Statement(Prepared& prepared) : prepared_(&prepared) {}

  // Rewinds the statement, and keeps its parameters.
  Statement& Restart() { return prepared_->Restart(), *this; }
  Statement& Bind(int parameter, uint64_t value) { return prepared_->Bind(parameter, value), *this; }
  Statement& Bind(int parameter, ByteView value) { return prepared_->Bind(parameter, value), *this; }
  template <typename Tag>
  Statement& Bind(int parameter, TypedId<Tag> id) {
    return Bind(parameter, id.value());
  }
  template <typename T>
  Statement& Bind(int parameter, const std::optional<T>& value) {
    return value ? Bind(parameter, *value) : *this;
  }

  // Returns true if there is a row to read, and false at the end.
  absl::StatusOr<bool> Step() { return prepared_->Step(); }
  // Runs a statement that gives no rows.
  absl::Status Run() { return Step().status(); }
  // Returns the first column of all rows.
  template <typename T = uint64_t>
  absl::StatusOr<std::vector<T>> Integers() {
    for (std::vector<T> all;; all.emplace_back(Integer(0))) {
      const absl::StatusOr<bool> more = Step();
      if (!more.ok()) return more.status();
      if (!*more) return all;
    }
  }

  bool IsNull(int column) const { return prepared_->IsNull(column); }
  uint64_t Integer(int column) const { return prepared_->Integer(column); }
  std::optional<uint64_t> MaybeInteger(int column) const;              // NULL becomes std::nullopt.
  ByteView Blob(int column) const { return prepared_->Blob(column); }  // It is valid until the next step.

 private:
  struct EndUse {
    void operator()(Prepared* prepared) const {
      prepared->Restart();
      prepared->Unbind();
    }
  };
  std::unique_ptr<Prepared, EndUse> prepared_;
};

// Holds whole rows of a table, one value after the other.
struct Rows {
  using Value = std::variant<std::monostate, uint64_t, Bytes>;
  size_t columns = 0;
  std::vector<Value> values{};

  Rows& Add(uint64_t value) { return values.emplace_back(value), *this; }
  Rows& Add(Bytes value) { return values.emplace_back(std::move(value)), *this; }
  template <typename Tag>
  Rows& Add(TypedId<Tag> id) {
    return Add(id.value());
  }
  template <typename T>
  Rows& Add(const std::optional<T>& value) {
    return value ? Add(*value) : AddNull();
  }
  Rows& AddNull() { return values.emplace_back(), *this; }
};

// Names in the table `settings`. kKeyMark holds the fingerprint (VaultKey::Mark) of the key that a connection needs in
// order to write. kRekeying exists while the vault is being re-keyed.
inline constexpr char kKeyMark[] = "key mark", kRekeying[] = "rekeying";
// Returns Unavailable with the reason `rekeying`.
absl::Status KeyIsReplaced();

// One connection, which is not thread-safe. Several processes may have one each, and writers wait for each other. A
// commit is durable when it returns. On a server, a write that returns no rows is deferred until the next read or the
// commit, which then reports its error. After an error on a server, the whole transaction fails.
class Database {
 public:
  class Transaction;

  virtual ~Database() = default;

  // Returns the path or address, in a form that messages may show.
  virtual const std::string& file() const = 0;
  // Tells whether other machines may use the database, too.
  virtual bool is_server() const = 0;
  // Tells whether the path no longer leads to the file that this connection has open.
  virtual bool WasReplaced() const { return false; }
  // Opens another connection to the same database.
  virtual absl::StatusOr<std::unique_ptr<Database>> Connect() const = 0;

  // Returns the statement, and prepares it on first use. Destroy the result before using the same SQL text again.
  virtual absl::StatusOr<Statement> Use(SqlText sql) = 0;
  // Works like Use, and binds the parameters. Bytes are not copied, so they must outlive the statement.
  absl::StatusOr<Statement> UseWith(SqlText sql, const auto&... parameters) {
    ASSIGN_OR_RETURN(Statement statement, Use(sql));
    [[maybe_unused]] int next = 0;
    (statement.Bind(next++, parameters), ...);
    return statement;
  }

  // These run a statement with the given parameters. Integers returns the first column of all rows.
  template <typename T = uint64_t, class... Parameters>
  absl::StatusOr<std::vector<T>> Integers(SqlText sql, const Parameters&... parameters) {
    ASSIGN_OR_RETURN(Statement statement, UseWith(sql, parameters...));
    return statement.Integers<T>();
  }
  // Returns the first column of the first row, if there is one.
  template <typename T = uint64_t, class... Parameters>
  absl::StatusOr<std::optional<T>> Integer(SqlText sql, const Parameters&... parameters) {
    ASSIGN_OR_RETURN(Statement statement, UseWith(sql, parameters...));
    ASSIGN_OR_RETURN(const bool found, statement.Step());
    return found ? std::optional(T(statement.Integer(0))) : std::nullopt;
  }
  absl::StatusOr<bool> HasRow(SqlText sql, const auto&... parameters) {
    ASSIGN_OR_RETURN(Statement statement, UseWith(sql, parameters...));
    return statement.Step();
  }
  absl::Status Run(SqlText sql, const auto&... parameters) { return Integers(sql, parameters...).status(); }
  // Runs statements that give no rows and have no parameters.
  virtual absl::Status Execute(const std::string& sql) = 0;

  // Inserts many rows, within the caller's transaction.
  virtual absl::Status Insert(const char* table, const Rows& rows) = 0;

  // Waits until all data that this connection has read would survive a failover, and checks that the connection has not
  // lost its signing lock (TakeTurn).
  virtual absl::Status AwaitStandby() { return absl::OkStatus(); }
  // Takes the server's signing lock (the "turn"), which is granted in the order of the requests. Returns false if
  // another connection holds the lock and `waits` is false. If the connection breaks, the lock is lost, and all calls
  // fail until EndTurn.
  virtual absl::StatusOr<bool> TakeTurn(bool /*waits*/) { return true; }
  virtual void EndTurn() {}
  // Turns timeouts on or off. Without them, statements and the wait for other writers may last as long as the server
  // answers probes. Commits always have a timeout.
  virtual void SetDeadlines(bool /*has_deadlines*/) {}

  // Returns the vault's format (vault_format.h), which is 0 in an empty database.
  absl::StatusOr<uint64_t> Format();
  absl::Status SetFormat(uint64_t format);

  // From now on, CheckKey and all writes fail with KeyIsReplaced unless the vault's key has the fingerprint `mark`.
  void BindKey(uint64_t mark) { key_mark_ = mark; }
  bool FitsKey(uint64_t mark) const { return key_mark_.value_or(mark) == mark; }
  absl::Status CheckKey();

  // Overwrites the copies of deleted rows in the database's own log. Within a transaction, that happens after its commit.
  // A long read prevents it. So a backup repeats it at its end, and a server every minute. The last connection deletes the log.
  absl::Status PurgeDeleted();

  // Prefetches a query that will follow within the present ReadScope or transaction: a server gets it with the next
  // round trip. Prefetching too few or too many queries costs time, but changes no result.
  void Expect(SqlText sql, const auto&... parameters) {
    if (!is_server()) return;
    Rows values;
    (values.Add(parameters), ...);
    ExpectQuery(sql, std::move(values.values));
  }
  // Begin and end a scope in which query results are cached. The class ReadScope calls both.
  virtual void BeginScope() {}
  virtual void EndScope() {}
  bool is_writing() const { return writing_ > 0; }
  // Returns a number that changes with each write transaction, and with each rollback of a nested one.
  uint64_t write_id() const { return write_id_; }

 protected:
  // Inserts the rows with multi-row statements. `counts` lists the allowed rows per statement, and must descend to 1.
  absl::Status InsertInParts(const char* verb, const char* table, const Rows& rows,
                             std::initializer_list<size_t> counts);

 private:
  // These read and write the raw format number, which also encodes whether releases before 0.4.0 may open the vault.
  virtual absl::StatusOr<uint64_t> StoredFormat() = 0;
  virtual absl::Status StoreFormat(uint64_t number) = 0;
  virtual void ExpectQuery(SqlText /*sql*/, std::vector<Rows::Value>&& /*parameters*/) {}
  virtual absl::Status Begin(bool writes) = 0;
  virtual absl::Status End(bool commits) = 0;
  virtual bool IsInTransaction() const = 0;
  virtual absl::Status PurgeLog() = 0;

  std::optional<uint64_t> key_mark_;
  int writing_ = 0;  // the nesting depth of write transactions
  uint64_t write_id_ = 0;
  bool is_purge_due_ = false;
};

// The reason of a write that has failed because the database's disk is full.
inline constexpr char kDiskFull[] = "disk_full";

// Reads and writes the table `settings`. A value is bytes or a number.
class Settings {
 public:
  explicit Settings(Database& database) : database_(database) {}

  absl::StatusOr<std::optional<Bytes>> Get(std::string_view name);
  absl::StatusOr<std::optional<uint64_t>> Number(std::string_view name);
  absl::StatusOr<bool> Has(std::string_view name);
  // Prefetches settings that Get, Number or Has will read (Database::Expect).
  void Expect(std::initializer_list<std::string_view> names);
  // Finds the settings whose names begin with `word` and a space. Returns the rest of each name, and the value.
  absl::StatusOr<std::vector<std::pair<std::string, uint64_t>>> Numbers(std::string_view word,
                                                                        uint64_t most = INT64_MAX);
  // Returns the rest of each such name, whatever its value is.
  absl::StatusOr<std::vector<std::string>> Names(std::string_view word);
  absl::Status Set(std::string_view name, ByteView value);
  absl::Status Set(std::string_view name, uint64_t value);
  absl::Status Remove(std::string_view name);

 private:
  Database& database_;
};

// Rolls back all changes when it is destroyed, unless they were committed.
class Database::Transaction {
 public:
  // Begins to write. If transactions are nested, only the outermost commit reaches the disk.
  static absl::StatusOr<Transaction> Begin(Database& database);
  // Begins to read a consistent snapshot, without blocking writers. Within another transaction it does nothing.
  static absl::StatusOr<Transaction> BeginReading(Database& database);
  Transaction(Transaction&& other) noexcept
      : database_(std::exchange(other.database_, nullptr)), depth_(other.depth_) {}
  Transaction& operator=(Transaction&&) = delete;
  ~Transaction();
  absl::Status Commit();

 private:
  Transaction(Database* database, int depth) : database_(database), depth_(depth) {}
  Database* database_;
  int depth_;  // the nesting depth, or 0 for a read-only transaction
};
using Transaction = Database::Transaction;

}  // namespace symbolon::office
