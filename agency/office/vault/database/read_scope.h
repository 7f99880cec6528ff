#pragma once
// Saves round trips to a database server. On SQLite it does nothing.

#include <absl/functional/function_ref.h>

#include <utility>

#include "office/vault/database/database.h"

namespace symbolon::office {

// While a ReadScope exists, the connection answers repeated reads from a cache, as it does within any transaction.
// Queries that were announced with Database::Expect are sent together in the next round trip.
//
// Results always reflect the connection's own writes. They may lack what other connections have committed since the
// outermost scope began, so never wait for another connection's change within a scope. Beginning a transaction or
// taking the signing lock clears the cache. While that lock is held, no other connection adds a record version, and
// Transaction::BeginReading does nothing within a scope.
class ReadScope {
 public:
  explicit ReadScope(Database& database) : database_(&database) { database_->BeginScope(); }
  ReadScope(ReadScope&& other) noexcept
      : database_(std::exchange(other.database_, nullptr)), write_id_(other.write_id_) {}
  ~ReadScope() {
    if (database_ != nullptr) database_->EndScope();
  }
  ReadScope(const ReadScope&) = delete;
  ReadScope& operator=(const ReadScope&) = delete;

  // Tells whether a write transaction has cleared the cache since this scope began.
  bool has_written() const { return database_->write_id() != write_id_; }

 private:
  Database* database_;
  const uint64_t write_id_ = database_->write_id();
};

}  // namespace symbolon::office
