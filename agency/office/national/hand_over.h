// Hands records from one office of a vault to another, so that offices can close, merge and split.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "office/executor/registrar.h"

namespace symbolon::office {

struct HandOver {
  OfficeId to{};
  // All records and tasks of this office move. If it is not set, only the records in `ids` do.
  std::optional<OfficeId> from{};
  std::vector<RecordId> ids{};
  bool closes = false;
};

struct HandedOver {
  uint64_t records = 0;
  // This many records get their former office's code as a prefix, because the new office already uses their numbers.
  uint64_t renumbered = 0;
  // The approval requests about these records that lapse, as far as the actor may see them.
  std::set<uint64_t> lapsing{};
};

// Moves the records in steps, between which others may sign. After an interruption, the same call resumes. With a null
// `registrar` it only counts.
absl::StatusOr<HandedOver> HandOverRecords(Registrar* registrar, Vault& vault, const HandOver& request);

}  // namespace symbolon::office
