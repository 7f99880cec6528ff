#pragma once
// An index in SQLite from random hashes to numbers, which does not slow down as it grows. A hash may have many numbers.
//
// A B-tree writes a page for each random key. Here, as in an LSM tree, each addition is written as a sorted run, and
// eight runs of a size are merged into one. A run that is searched often gets a Bloom filter in memory.
// docs/specification/formats.md section 14 has the tables.

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "office/vault/database/database.h"
#include "office/vault/search/hash_filter.h"

namespace symbolon::office {

// The class is not thread-safe. If other connections use the database, call it only in transactions that begin with
// Refresh().
class HashRuns {
 public:
  struct Entry {
    uint64_t hash = 0;  // The upper 48 bits must be random.
    uint64_t value = 0;
    auto operator<=>(const Entry&) const = default;  // NOLINT(modernize-use-nullptr): it has none
  };
  struct Shape {
    uint64_t kind = 0;  // This tells several indexes in one database apart.
    size_t value_bytes = 8;
    uint64_t merges_below = 0;  // Runs with at least this many entries are not merged.
  };
  // A visitor returns true to end the search.
  using Visitor = absl::FunctionRef<absl::StatusOr<bool>(uint64_t value)>;

  static absl::Status MakeTables(Database& database);
  HashRuns(Database& database, Shape shape) : database_(database), shape_(shape) {}

  // Drops the cached list of runs, because the database may have changed.
  void Refresh() { is_loaded_ = false; }

  absl::Status Add(std::span<const Entry> entries);
  absl::Status Remove(std::vector<Entry> entries);
  // Removes these ascending values, whatever their hashes. It reads the whole runs that may have them.
  absl::Status RemoveValues(std::span<const uint64_t> values);
  // Visits the values of the hash, in no order. Returns whether the visitor has ended the search. Values
  // below `least` may be left out.
  absl::StatusOr<bool> Find(uint64_t hash, Visitor visit, uint64_t least = 0);
  // Prefetches what Find will need for this hash.
  void Expect(uint64_t hash, uint64_t least = 0) const;

 private:
  struct Run {
    uint64_t first = 0;  // the database row of bucket 0
    uint64_t stamp = 0;  // a random id, which tells this run from a later run that reuses its rows
    uint64_t bits = 0;   // This many upper bits of a hash select its bucket.
    uint64_t count = 0;
    uint64_t least = UINT64_MAX, most = 0;  // All values lie between these.
    uint64_t asked = 0;                     // how often the run was searched without a filter
    std::optional<HashFilter> filter;

    uint64_t RowOf(uint64_t hash) const { return first + (bits == 0 ? 0 : hash >> (64 - bits)); }
  };

  absl::Status Load();
  // Begin allocates a run for `count` entries, Write fills it, and End adds it to the list of runs.
  absl::StatusOr<Run> Begin(uint64_t count);
  absl::Status Write(Run& run, std::span<const Entry> entries, uint64_t from_hash, uint64_t to_hash);
  absl::Status End(Run run);
  absl::Status Read(const Run& run, uint64_t from_hash, uint64_t to_hash,
                    absl::FunctionRef<void(const Entry&)> take);
  // Merges runs of similar size.
  absl::Status MergeAlike();
  absl::Status Merge(std::span<const Run> runs);
  absl::Status RemoveFromBucket(const Run& run, std::span<const Entry> sorted);
  absl::Status SetBucket(uint64_t row, std::span<const Entry> entries);

  Database& database_;
  const Shape shape_;
  bool is_loaded_ = false;
  std::vector<Run> runs_;  // The smallest comes first.
};

}  // namespace symbolon::office
