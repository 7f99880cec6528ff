// Operations on retention periods, after which records are destroyed. A period starts at a record's first publication.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/operations/records.h"

namespace symbolon::app {

// Sets the agency's retention period for new records of a type. Existing records keep their destruction dates.
struct SetRetention {
  static constexpr Policy kPolicy{"records set-retention", Right::kAdminister, Audit::kChange};
  std::string type{};
  uint64_t years = 0;
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the agency's retention periods, and the caller's records that expire soon or have too short a period.
struct ShowRetention {
  static constexpr Policy kPolicy{"records retention", Right::kRead, Audit::kView};
  SYMBOLON_FIELDS();
  struct Period {
    std::string record_type;
    uint64_t years = 0;
    SYMBOLON_FIELDS(record_type, years);
  };
  struct Reply {
    std::vector<Period> periods{};
    std::vector<RecordView> expiring{};  // records that will be destroyed within 90 days
    // Records with a shorter period than the agency's or, if the agency has set no period, than a quarter of the usual
    // period.
    std::vector<RecordView> too_short{};
    bool more = false;  // whether either list was truncated to kMostFound records
    SYMBOLON_FIELDS(periods, expiring, too_short, more);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Extends the retention of records to at least `years`, and never shortens it. The operation needs no network, and can
// be repeated after an interruption.
struct ExtendRetention : RecordSelector {
  static constexpr Policy kPolicy{"records keep", Right::kManageOffice, Audit::kChange};
  uint64_t years = 0;
  bool all = false;  // all records of `type` that the caller may change
  bool yes = false;  // skips the confirmation prompt for `all`
  SYMBOLON_MORE_FIELDS(RecordSelector, years, all, yes);
  struct Reply {
    uint64_t extended = 0;  // excludes records whose retention was long enough already
    SYMBOLON_FIELDS(extended);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
