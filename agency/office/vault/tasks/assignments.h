#pragma once
// Stores which offices have to deal with a refusal or with a pair of possible duplicates. An item that is assigned to no
// office belongs to the agency itself.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "office/model/act.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// The table `assigned` stores these numbers.
enum class TaskKind : uint8_t { kRefusal = 0, kPair = 1 };

// Selects the newest items of an office.
struct TaskQuery {
  uint64_t most = 0;
  uint64_t first_id = 0, last_id = INT64_MAX;

  static TaskQuery Only(uint64_t id) { return {1, id, id}; }
};

// The class is cheap to make. It works within the caller's transaction, if there is one.
class Assignments {
 public:
  explicit Assignments(Database& database) : database_(database) {}

  // Returns the ids of the items of the actor's office, the newest first. `condition` is an SQL filter, with {} for the
  // id.
  absl::StatusOr<std::vector<uint64_t>> Of(const Actor& actor, TaskKind kind, const TaskQuery& query,
                                           std::string_view condition = "1 = 1");

  absl::Status AddRefusal(uint64_t id, OfficeId office);
  absl::Status AddPair(uint64_t id, OfficeId one, OfficeId other);
  // Takes a pair off this office's list. Returns false, and changes nothing, unless another office still has the pair.
  absl::StatusOr<bool> LeavePair(uint64_t id, OfficeId office);

  // Assigns the pairs that include this version to the office `to`, too.
  absl::Status SharePairsOf(RecordId id, OfficeId to);
  // Gives all refusals of the office `from` to the office `to`, and empties the lists of `from`.
  absl::Status HandOver(OfficeId from, OfficeId to);

 private:
  Database& database_;
};

}  // namespace symbolon::office
