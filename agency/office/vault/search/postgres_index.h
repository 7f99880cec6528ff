#pragma once
// Implements RecordIndex, the search index of a vault's records, on PostgreSQL. It maps keyed hashes to record
// versions: B-trees hold the hashes of register numbers and of persons, and an inverted index (GIN) holds the hashes of
// search words.

#include <absl/status/statusor.h>

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "office/vault/database/database.h"
#include "office/vault/search/record_index.h"

namespace symbolon::office {

// The class is not thread-safe.
class PostgresIndex {
 public:
  explicit PostgresIndex(Database& database) : database_(database) {}

  // Returns the hash and the id of each record version that has one of `hashes`. `by` says whether these are hashes of
  // register numbers or of persons.
  absl::StatusOr<std::vector<std::pair<uint64_t, uint64_t>>> Find(RecordIndex::By by,
                                                                  std::span<const uint64_t> hashes);
  // Returns the `most` newest versions that have all these words, and an id less than `below`.
  absl::StatusOr<std::vector<RecordId>> FindWords(std::span<const uint64_t> words, size_t most,
                                                  RecordId below, std::optional<OfficeId> office);
  absl::StatusOr<std::vector<RecordId>> FindAnyWord(std::span<const uint64_t> words);
  // Filters these hashes of register numbers. A hash is returned if a record version has it, or if the vault knows it
  // as revoked or erased without storing a record.
  absl::StatusOr<std::vector<uint64_t>> KnownNumbers(std::span<const uint64_t> numbers);

  absl::Status Add(std::span<const IndexedRecord> records);
  absl::Status Remove(std::span<const IndexedRecord> records);
  // Removes the versions with the ids from `first` to `last`, inclusive.
  absl::Status RemoveBetween(uint64_t first, uint64_t last);

  // Prefetches what FindWords will read (Database::Expect).
  void ExpectWords(std::span<const uint64_t> words, size_t most, RecordId below,
                   std::optional<OfficeId> office);

 private:
  Database& database_;
};

}  // namespace symbolon::office
