#pragma once
// Keeps the answers that one connection has got, and lists the reads that should go with its next round trip (read_scope.h).

#include <absl/container/flat_hash_map.h>

#include <map>
#include <set>
#include <vector>

#include "office/vault/postgres_link.h"

namespace symbolon::office {

// The texts of all statements must outlive it. Not thread-safe.
class PostgresReads {
 public:
  using Request = PostgresLink::Request;

  // Returns the kept answer, or null.
  PostgresLink::Result Find(const Request& read);
  void Keep(const Request& read, const PostgresLink::Result& answer);
  bool HasBeenEmpty(std::string_view sql) { return Of(sql).has_been_empty; }
  // Drops the answers that this statement or its triggers may change.
  void NoteWrite(const Request& write);
  void DropAnswers();
  bool is_full() const;

  // Ends the visit to a place in the program. With a `next` place, it expects the reads that have recurred there.
  void Visit(std::optional<CodePlace> next);
  void Want(const Request& read);
  // Returns the wanted and expected reads that have no answer yet.
  std::set<Request> TakeWanted();
  void ForgetPlaces();

 private:
  struct Known {
    std::set<std::string_view> words, written_tables;
    bool names_its_settings = false, has_been_empty = false;
    std::map<std::vector<Rows::Value>, PostgresLink::Result> answers;
  };
  struct Place {
    std::set<std::string_view> statements;
    std::set<Request> last, recurring;
  };
  Known& Of(std::string_view sql);

  absl::flat_hash_map<std::string_view, std::unique_ptr<Known>> known_;
  std::map<Known*, std::string_view> answered_;
  size_t bytes_ = 0;
  std::map<CodePlace, Place> places_;
  Place* place_ = nullptr;
  std::set<Request> visit_, expected_, wanted_;
};

}  // namespace symbolon::office
