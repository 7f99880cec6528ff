#pragma once
// Finds the record versions in a vault by the keyed hashes of their register numbers, persons and words.
//
// A small SQLite vault uses B-tree indexes, which release 0.1.0 can use too. A large SQLite vault uses sorted runs, as
// in an LSM tree (hash_runs.h). A PostgreSQL vault uses the server's indexes (postgres_index.h).

#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "office/model/version.h"
#include "office/vault/database/database.h"
#include "office/vault/search/hash_runs.h"

namespace symbolon::office {

struct IndexedRecord {
  RecordId id{};
  RecordKeys keys;
};

// The class is not thread-safe.
class RecordIndex {
 public:
  // Selects an index. The numeric values are stored in the vault, and must not change.
  enum By : uint8_t { kNumber = 0, kPerson = 1, kWord = 2 };

  struct Release {
    void operator()(RecordIndex* index) const;
  };
  // A Hold is a read snapshot: while it lives, the connection sees one state of the vault, and queries are cheaper.
  // Writing during a Hold is allowed only in a transaction that began before the Hold.
  using Hold = std::unique_ptr<RecordIndex, Release>;

  explicit RecordIndex(Database& database);

  absl::StatusOr<Hold> HoldStill();

  // Visits the ids in no order, until the visitor returns true. Returns whether it did. Ids below `least` may be left
  // out.
  absl::StatusOr<bool> Visit(By by, uint64_t hash, HashRuns::Visitor visit, RecordId least = kNoRecord);
  // Returns the versions with this hash, the newest first.
  absl::StatusOr<std::vector<RecordId>> Find(By by, uint64_t hash);

  // Returns the newest versions that have all these words. They may be limited to smaller ids, and to one office.
  absl::StatusOr<std::vector<RecordId>> FindWords(const std::vector<uint64_t>& words, size_t most,
                                                  RecordId below = RecordId(INT64_MAX),
                                                  std::optional<OfficeId> office = {});
  // Returns all versions that have any of these words, in no order, and perhaps more than once.
  absl::StatusOr<std::vector<RecordId>> FindAnyWord(const std::vector<uint64_t>& words);
  // Fetches these numbers or persons from a server in one query, for the duration of the present Hold.
  absl::Status Expect(By by, const std::vector<uint64_t>& hashes);

  // The following functions need a transaction. Add and remove a number together with its row in `records`.
  absl::Status Add(std::span<const IndexedRecord> records) { return Change(records, true); }
  absl::Status Remove(std::span<const IndexedRecord> records) { return Change(records, false); }
  // Removes any remaining index entries for the words of these versions. `ids` must be ascending. This is slow.
  absl::Status RemoveWordsOf(const std::vector<uint64_t>& ids);
  // Replaces the B-trees by empty runs. Returns false if there are runs already.
  absl::StatusOr<bool> BeginRuns();

 private:
  absl::StatusOr<bool> VisitOnServer(By by, uint64_t hash, HashRuns::Visitor visit);
  absl::Status Change(std::span<const IndexedRecord> records, bool adds);

  Database& database_;
  // The enum By is the subscript.
  std::array<HashRuns, 3> runs_;
  int holds_ = 0;
  std::optional<Transaction> reading_;
  // The ids that Expect has prefetched, by hash. The enum By is the array's subscript.
  std::array<std::unordered_map<uint64_t, std::vector<uint64_t>>, 2> expected_;
  bool has_runs_ = false;  // This is valid only during a Hold.
};

}  // namespace symbolon::office
