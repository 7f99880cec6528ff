#pragma once
// A record's revision is the number of the log's line with the last act on it, or 0. So every act raises it, and a
// request for approval, which has the number of its own line, tells by itself which acts have come after it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <span>

#include "office/model/act.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

struct Revision {
  uint64_t changed = 0;
  uint64_t reinstated = 0;  // the line of the last reinstatement

  // Tells whether a decision for `act`, which was made at the revision `seen`, no longer applies. A suspension protects,
  // so only a reinstatement outdates it.
  bool Outdates(Act act, uint64_t seen) const { return (act == Act::kSuspend ? reinstated : changed) > seen; }
};

// Call this with each line of the log, in its transaction. A new version begins with the revision of its predecessor.
absl::Status RaiseRevisions(Database& database, Act act, const IdRanges& versions, uint64_t line);
// Returns the newest revision among these versions.
absl::StatusOr<Revision> NewestRevision(Database& database, std::span<const RecordId> versions);

}  // namespace symbolon::office
