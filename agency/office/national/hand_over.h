// Hands records from one office of a vault to another, so that offices can close, merge and split.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "office/executor/registrar.h"

namespace symbolon::office {

struct HandOver {
  OfficeId to{};
  // If set, all records and tasks of this office move. Otherwise only the records in `ids` move.
  std::optional<OfficeId> from{};
  std::vector<RecordId> ids{};
  bool closes = false;  // The office `from` is closed afterwards.
};

struct HandedOver {
  uint64_t records = 0;
  // This many records get their former office's code as a prefix, because the new office already uses their numbers.
  uint64_t renumbered = 0;
  // The approval requests that the hand-over makes void. Only requests that the acting user may see are listed.
  std::set<uint64_t> lapsing{};
};

// Moves the records in steps, and releases the signing lock between steps. After an interruption, repeat the call to
// resume. If `registrar` is null, the records are only counted.
absl::StatusOr<HandedOver> HandOverRecords(Registrar* registrar, Vault& vault, const HandOver& request);

}  // namespace symbolon::office
