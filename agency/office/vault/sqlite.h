#pragma once
// SQLite with errors as values.

#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <sqlite3.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::office {

// One use of a statement. Parameters and columns count from 0. Binding copies nothing: what is bound must live until the
// statement has run. Not thread-safe.
class Statement {
 public:
  // Begins anew, with the parameters that are bound.
  Statement& Restart();
  Statement& Bind(int parameter, uint64_t value);
  Statement& Bind(int parameter, std::optional<uint64_t> value);
  Statement& Bind(int parameter, ByteView value);

  // True when there is a row to read, false at the end.
  absl::StatusOr<bool> Step();
  // Runs a statement that gives no rows.
  absl::Status Run() { return Step().status(); }

  // The first column of all rows.
  absl::StatusOr<std::vector<uint64_t>> Integers();

  uint64_t Integer(int column) const;
  std::optional<uint64_t> MaybeInteger(int column) const;  // nullopt: the value is NULL
  ByteView Blob(int column) const;                         // valid until the next step

 private:
  friend class Sqlite;
  struct Reset {
    void operator()(sqlite3_stmt* statement) const {
      sqlite3_reset(statement);
      sqlite3_clear_bindings(statement);
    }
  };
  std::unique_ptr<sqlite3_stmt, Reset> statement_;
};

// One connection to a file. Several processes may have the file open; who writes waits for the others. Not thread-safe.
class Sqlite {
 public:
  // What was committed is on the disk. What is deleted is overwritten. With `create` the file is made if there is none.
  static absl::StatusOr<std::unique_ptr<Sqlite>> Open(const std::string& file, bool create);
  // For this connection alone, in a temporary file without a name. Nothing of it is synced.
  static absl::StatusOr<std::unique_ptr<Sqlite>> OpenTemporary();
  ~Sqlite();

  // Prepares the statement at its first use. One use must end before the next one of the same text begins.
  absl::StatusOr<Statement> Use(const char* sql);
  // Runs statements that give no rows and have no parameters.
  absl::Status Execute(const std::string& sql);
  const std::string& file() const { return file_; }

 private:
  friend class Transaction;
  explicit Sqlite(std::string file) : file_(std::move(file)) {}

  std::string file_;
  sqlite3* connection_ = nullptr;
  std::map<const char*, sqlite3_stmt*> statements_;
};

// Takes back all changes since it began, unless they were committed. Writers have their turn one after the other.
class Transaction {
 public:
  static absl::StatusOr<Transaction> Begin(Sqlite& database);
  // Sees one state of the file, and keeps no writer waiting. Within another transaction it does nothing.
  static absl::StatusOr<Transaction> BeginReading(Sqlite& database);
  Transaction(Transaction&& other) noexcept : database_(std::exchange(other.database_, nullptr)) {}
  Transaction& operator=(Transaction&&) = delete;
  ~Transaction();
  absl::Status Commit();

 private:
  explicit Transaction(Sqlite* database) : database_(database) {}
  Sqlite* database_;
};

}  // namespace symbolon::office
