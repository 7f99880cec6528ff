#pragma once
// Caches the query results of one connection, and lists the reads to prefetch with its next round trip (read_scope.h).

#include <absl/container/flat_hash_map.h>

#include <map>
#include <set>
#include <vector>

#include "office/vault/database/postgres_link.h"

namespace symbolon::office {

// The SQL texts of all requests must outlive this object. Not thread-safe.
class PostgresReads {
 public:
  using Request = PostgresLink::Request;

  // Returns the cached result, or null.
  PostgresLink::Result Find(const Request& read);
  // Caches the result, unless the cache is full.
  void Keep(const Request& read, const PostgresLink::Result& answer);

  // Drops the cached results that this statement or its triggers may change.
  void NoteWrite(const Request& write);
  void DropAnswers();
  bool is_full() const;

  // Queues a read for prefetching.
  void Want(const Request& read);
  // Takes the queued reads that have no cached result yet.
  std::set<Request> TakeWanted();
  void DropWanted() { wanted_.clear(); }

 private:
  // The analysis of one SQL text, and its cached results by their parameters.
  struct Known {
    // All words of the SQL text, and the tables that the statement writes to.
    std::set<std::string_view> words, written_tables;
    // The query reads settings only by exact name, so writing another setting leaves its results valid.
    bool names_its_settings = false;
    std::map<std::vector<Rows::Value>, PostgresLink::Result> answers;
  };

  Known& Of(std::string_view sql);

  absl::flat_hash_map<std::string_view, std::unique_ptr<Known>> known_;
  // The entries of `known_` that have cached a result, each with its SQL text.
  std::map<Known*, std::string_view> answered_;
  size_t bytes_ = 0;

  std::set<Request> wanted_;
};

}  // namespace symbolon::office
