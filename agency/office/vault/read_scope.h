#pragma once
// Saves round trips to a database server. On SQLite it does nothing.

#include <absl/functional/function_ref.h>

#include "office/vault/database.h"

namespace symbolon::office {

class Vault;

// While it lives, the connection answers a repeated read from memory, as it does within any transaction. The reads that have
// recurred at this place in the program go with the first round trip.
//
// Answers always reflect the connection's own writes. They may lack what others have committed since the outermost scope began,
// so never wait for others within one. Each transaction and each turn reads afresh. With the turn,
// nobody else adds a version, and Transaction::BeginReading does nothing within a scope.
class ReadScope {
 public:
  explicit ReadScope(Database& database, CodePlace place = Here()) : database_(database) {
    database_.BeginScope(place);
  }
  explicit ReadScope(Vault& vault, CodePlace place = Here());
  ~ReadScope() { database_.EndScope(); }
  ReadScope(const ReadScope&) = delete;
  ReadScope& operator=(const ReadScope&) = delete;

  // Fetches what `reads` asks for, with one round trip for each level of reads that depend on others. It finds them in dry runs,
  // where an unanswered read fails or finds no rows, and a write fails. So `reads` must ignore errors and keep no result.
  void Prefetch(absl::FunctionRef<void()> reads) const { database_.Prefetch(reads, /*at_begin=*/false); }
  // Makes one such dry run, whose reads go with the beginning of the next transaction.
  void PrefetchAtBegin(absl::FunctionRef<void()> reads) const {
    database_.Prefetch(reads, /*at_begin=*/true);
  }
  // Tells whether a write transaction has dropped the answers since this scope began.
  bool has_written() const { return database_.write_id() != write_id_; }

 private:
  Database& database_;
  const uint64_t write_id_ = database_.write_id();
};

}  // namespace symbolon::office
