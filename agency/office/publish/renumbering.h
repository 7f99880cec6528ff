// Files published records under the numbers that a table now gives them. It needs about 200 bytes for each such record.
#pragma once

#include <vector>

#include "office/publish/table_numbering.h"

namespace symbolon::office {

struct Renumbering {
  std::vector<MovedRow> moved{};                                         // in the order of their lines
  std::vector<uint64_t> doubtful_keys{};                                 // see RenumberPlan
  uint64_t unchanged = 0, without_record = 0, waiting = 0, refused = 0;  // the other rows
};

// Finds the record of each row, and changes nothing. Fails with `number_taken` if a new number stays another record's.
absl::StatusOr<Renumbering> PlanRenumbering(Vault& vault, const PublishOptions& options);

// Carries out the renumbering in steps, between which others may work. After an interruption, plan again.
absl::Status Renumber(Registrar& registrar, Vault& vault, const Renumbering& renumbering);

}  // namespace symbolon::office
