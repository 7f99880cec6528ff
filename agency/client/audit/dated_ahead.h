#pragma once
// Finds entries that are dated after a signed head which covers them. A leader's fast clock causes that, and it breaks no
// rule of the ledger. docs/specification/formats.md section 17.8 has the rules.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "client/audit/period.h"
#include "client/json.h"

namespace symbolon {

// A run of entries whose dates cannot be trusted.
struct DatedAhead {
  uint64_t first_entry = 0;
  uint64_t last_entry = 0;
  uint64_t head_time_ms = 0;  // The nodes had signed the first entry by this time.
  uint64_t from_ms = 0;       // This is the earliest time at which the entries are assumed to have been made.
  uint64_t until_ms = 0;      // This is the date of the last entry.

  // Whether the entry may be dated ahead. Entries that follow the run repeat its date until real time has caught up.
  bool MayInclude(uint64_t index, uint64_t date_ms) const;
  bool Overlaps(const Period& period) const {
    return from_ms <= period.last_ms && period.first_ms <= until_ms;
  }
  bool operator==(const DatedAhead&) const = default;
};

// Returns the date of an entry of a sound ledger.
using DateOfEntry = std::function<absl::StatusOr<uint64_t>(uint64_t index)>;

// Compares the first `size` entries with the verified time of their head, and adds what it finds to `runs`. The runs stay in
// ascending order, and those that overlap are merged. If no entry is ahead, only one date is read.
absl::Status AddDatedAhead(uint64_t size, uint64_t head_time_ms, const DateOfEntry& date_of,
                           std::vector<DatedAhead>& runs);

// Returns the field `dated_ahead` of docs/specification/json.md.
Json DatedAheadJson(const std::vector<DatedAhead>& runs);
// Returns a sentence about one item of that field.
std::string DescribeDatedAhead(const Json& run);

// These two keep the runs in the folder of an audit's state. No replay can find them again once the head that showed them is gone.
absl::Status SaveDatedAhead(const std::string& folder, const std::vector<DatedAhead>& runs);
// Fails with DataLoss if the file is damaged.
absl::StatusOr<std::vector<DatedAhead>> LoadDatedAhead(const std::string& folder);

}  // namespace symbolon
