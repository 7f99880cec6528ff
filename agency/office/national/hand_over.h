// Hands records from one office of a vault to another, so that offices can close, merge and split.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "office/executor/registrar.h"

namespace symbolon::office {

struct HandOver {
  OfficeId to{};
  std::optional<OfficeId> from{};  // All its records and tasks go. Without it, only the records of `ids` do.
  std::vector<RecordId> ids{};
  bool closes = false;
};

struct HandedOver {
  uint64_t records = 0;
  uint64_t renumbered =
      0;  // The new office knows their numbers already, so they get their former office's code in front.
  std::set<uint64_t>
      lapsing{};  // the requests for approval about these records, as far as the actor sees them
};

// Works in steps, between which others may sign. After an interruption, the same call goes on. Without a registrar it only counts.
absl::StatusOr<HandedOver> HandOverRecords(Registrar* registrar, Vault& vault, const HandOver& request);

}  // namespace symbolon::office
