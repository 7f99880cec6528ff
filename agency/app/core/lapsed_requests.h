#pragma once
// The requests for approval that have ended without being carried out, as their authors see them.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"

namespace symbolon::app {

// Only a request's author sees who rejected it, and why.
struct LapsedView {
  // The present version of a record that the request was about.
  struct Record {
    RecordId id{};
    std::string record_type, number, number_as_registered;
    std::optional<AttestationNumber> attestation_number;
    SYMBOLON_FIELDS(id, record_type, number, number_as_registered, attestation_number);
  };
  std::string item;
  uint64_t request = 0;
  // `why` is a code such as "rejected" or "too_old". `counts` has the number of records per action, as in "revoke 2".
  std::string time, clerk, why, counts;
  Omittable<std::string> returned_by{}, reason{};
  std::vector<Record> records{};  // its first ten, except those that are erased or hidden from the caller
  SYMBOLON_FIELDS(item, request, time, clerk, why, returned_by, reason, records);
};

// Lists the caller's own, or all if the caller holds the whole vault, the newest first. The vault must be open.
// One line of the office log names their records together with those of `listed_with`.
absl::StatusOr<std::vector<LapsedView>> ListLapsed(Context& context, bool with_records,
                                                   std::vector<RecordId> listed_with = {});

}  // namespace symbolon::app
