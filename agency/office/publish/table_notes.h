#pragma once
// Collects what a table stores besides records and statuses: cases for clerks, and the last values that its
// source has given.

#include <string>
#include <vector>

#include "office/publish/survey.h"
#include "office/rules/admit.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Not thread-safe.
class TableNotes {
 public:
  TableNotes(Vault& vault, uint64_t keep_years) : vault_(vault), keep_years_(keep_years) {}

  // Call this for each good row, during the first pass over the table.
  absl::Status Add(const ImportedRow& row, const Comparison& found, const Admission& admission,
                   const RowPolicy& policy);
  // Call this once the table has taken effect, while holding the signing lock.
  absl::Status Store(const std::string& table, uint64_t publication);
  // Tells other offices of the rows that end their records. Call it even if the table is refused.
  absl::Status TellOtherOffices();

 private:
  Vault& vault_;
  const uint64_t keep_years_;
  std::vector<Case> held_, for_others_, withdrawn_;
  std::vector<LastRowPlan> last_rows_;
  std::vector<uint64_t> settled_;  // the ids of conflicts that the source has taken back
};

}  // namespace symbolon::office
