#pragma once
// Finds entries that are dated before a signed head which lacks them. A slow clock causes that, and it breaks no rule of
// the ledger. docs/specification/formats.md section 17.9 has the rules.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/audit/dated_ahead.h"
#include "client/audit/period.h"
#include "client/json.h"

namespace symbolon {

// A run of entries that were made later than their dates say.
struct DatedBehind {
  static constexpr uint64_t kNoEnd = UINT64_MAX;

  uint64_t first_entry = 0;
  uint64_t last_entry = 0;
  uint64_t date_ms = 0;        // This is the date of the first entry.
  uint64_t head_time_ms = 0;   // The ledger still ended before the first entry at this time.
  uint64_t until_ms = kNoEnd;  // A voter had signed the last entry by this time.

  // Tells whether the entries are dated within the period, or may have been made in it.
  bool Overlaps(const Period& period) const {
    return date_ms <= period.last_ms && period.first_ms <= until_ms;
  }
  bool operator==(const DatedBehind&) const = default;
};

// Compares the entry after the first `size` with the verified time of their head. If it is behind, adds a run, which
// ExtendDatedBehind must complete. The ledger must have that entry.
absl::Status AddDatedBehind(uint64_t size, uint64_t head_time_ms, const DateOfEntry& date_of,
                            std::vector<DatedBehind>& runs);
// Brings the runs up to a ledger of `size` entries, whose head has its latest signature at `signed_ms`.
absl::Status ExtendDatedBehind(uint64_t size, uint64_t signed_ms, const DateOfEntry& date_of,
                               std::vector<DatedBehind>& runs);

// Returns the field `dated_behind` of docs/specification/json.md.
Json DatedBehindJson(const std::vector<DatedBehind>& runs);
// Returns a sentence about one item of that field.
std::string DescribeDatedBehind(const Json& run);

// These two keep the runs in the folder of an audit's state. No replay can find them again once the head that showed them is gone.
absl::Status SaveDatedBehind(const std::string& folder, const std::vector<DatedBehind>& runs);
// Fails with DataLoss if the file is damaged.
absl::StatusOr<std::vector<DatedBehind>> LoadDatedBehind(const std::string& folder);

}  // namespace symbolon
