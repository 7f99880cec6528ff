#pragma once
// Stores the pairs of records that may be about one person, for a clerk to review. A pair names its records by the keyed
// hashes of their register numbers.

#include <absl/status/statusor.h>

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "office/vault/tasks/assignments.h"

namespace symbolon::office {

struct StoredPair {
  std::array<uint64_t, 2> numbers{};
  uint64_t time_ms = 0;
  // When the pair was found, its older record was hidden from other offices, and was revoked or suspended.
  bool is_repeat = false;
};

// The class is cheap to make. It works within the caller's transaction, if there is one.
class PairStore {
 public:
  explicit PairStore(Database& database) : database_(database) {}

  // Adds a pair to the task lists of the offices of both records, unless it is stored already. It needs a transaction.
  absl::Status Add(uint64_t one, OfficeId office, uint64_t other, OfficeId other_office, uint64_t now_ms);
  // Sets StoredPair::is_repeat.
  absl::Status MarkAsRepeat(uint64_t one, uint64_t other);

  // Returns ids of the actor's office, the newest first.
  absl::StatusOr<std::vector<uint64_t>> Of(const Actor& actor, const TaskQuery& query);
  absl::StatusOr<std::optional<StoredPair>> Get(uint64_t id);
  // Prefetches what Get will read (Database::Expect).
  void Expect(uint64_t id);

  // Replaces the hash `former` with `number` in each pair, unless the resulting pair exists.
  absl::Status Renumber(uint64_t former, uint64_t number);
  absl::Status Remove(uint64_t id);
  absl::Status RemoveExpired(uint64_t now_ms);

 private:
  Database& database_;
};

}  // namespace symbolon::office
