// Operations on how long records are kept. A period counts from the first publication of a record.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/operations/records.h"

namespace symbolon::app {

// Sets the agency's period for the new records of a type. Stored records keep their dates.
struct SetRetention {
  static constexpr Policy kPolicy{"records set-retention", Right::kAdminister, Audit::kChange};
  std::string type{};
  uint64_t years = 0;
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the agency's periods, and the caller's records whose dates need attention.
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
    std::vector<RecordView> expiring{};   // These are destroyed within 90 days.
    std::vector<RecordView> too_short{};  // These are kept for less than office::Retention::LeastYears.
    bool more = false;                    // A list was cut after kMostFound records of its kind.
    SYMBOLON_FIELDS(periods, expiring, too_short, more);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Keeps records for at least `years`. It never shortens a date, needs no network, and can be repeated after an interruption.
struct ExtendRetention : RecordSelector {
  static constexpr Policy kPolicy{"records keep", Right::kManageOffice, Audit::kChange};
  uint64_t years = 0;
  bool all = false;  // all records of `type` that the caller may change
  bool yes = false;  // do not ask before all are extended
  SYMBOLON_MORE_FIELDS(RecordSelector, years, all, yes);
  struct Reply {
    uint64_t extended = 0;  // excludes records whose retention was long enough already
    SYMBOLON_FIELDS(extended);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
