// Assigns published records the new register numbers that a table gives them. It needs about 200 bytes of memory for
// each renumbered record.
#pragma once

#include <vector>

#include "office/publish/table_numbering.h"

namespace symbolon::office {

struct Renumbering {
  std::vector<MovedRow> moved{};          // in the order of their lines
  std::vector<uint64_t> doubtful_keys{};  // the hashed numbers of rows that must wait for a clerk's decision
  // Counts of the rows that are not renumbered. `waiting` counts the rows among `without_record` that need a clerk's
  // decision.
  uint64_t unchanged = 0, without_record = 0, waiting = 0, refused = 0;
};

// Finds the record of each row, and changes nothing. Fails with `number_taken` if a new number would still belong to
// another record after the renumbering.
absl::StatusOr<Renumbering> PlanRenumbering(Vault& vault, const PublishOptions& options);

// Carries out the renumbering in steps, between which other programs may write. After an interruption, call
// PlanRenumbering again.
absl::Status Renumber(Registrar& registrar, Vault& vault, const Renumbering& renumbering);

}  // namespace symbolon::office
