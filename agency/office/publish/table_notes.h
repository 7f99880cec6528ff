#pragma once
// Collects what publishing a table stores besides records and statuses: cases (questions for a clerk to decide), and
// the latest values that the table's data source has supplied.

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
  // Opens a case at each other office whose record the table lists as revoked or suspended. Call it even if the table
  // is refused.
  absl::Status TellOtherOffices();

 private:
  // If the row is about a duplicate, prepares or withdraws a case for the record that was kept in its place.
  absl::Status AddForSurvivor(const ImportedRow& row, const Comparison& found);

  Vault& vault_;
  const uint64_t keep_years_;
  // `held_` has the cases for rows that stay unpublished until a clerk decides. `for_others_` has the cases to open at
  // other offices, and `withdrawn_` the cases to withdraw there because the row is valid again.
  std::vector<Case> held_, for_others_, withdrawn_;
  std::vector<Case>
      for_survivors_;  // the cases that AddForSurvivor has prepared about this office's duplicates
  // The data source's latest values for attributes that a clerk or another source has changed.
  std::vector<LastRowPlan> last_rows_;
  std::vector<uint64_t> settled_;  // the ids of conflict cases whose rows no longer conflict
  // The number of cases that count towards the limit per table. The cases from AddForSurvivor have no limit.
  size_t counted_cases_ = 0;
};

}  // namespace symbolon::office
