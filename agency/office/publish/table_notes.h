#pragma once
// Collects what publishing a table stores besides records and statuses: cases (questions for a clerk to decide), and
// the latest values that the table's data source has supplied.

#include <string>
#include <vector>

#include "office/admission/survivor_cases.h"
#include "office/publish/survey.h"
#include "office/rules/admit.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Tells whether the row is struck through, or has a word such as "(cancelled)". A colour says less.
bool SaysCancelled(const Refusal& warning);

// Not thread-safe.
class TableNotes {
 public:
  TableNotes(Vault& vault, uint64_t keep_years) : vault_(vault), keep_years_(keep_years) {}

  // Call this for each good row, during the first pass over the table.
  absl::Status Add(const ImportedRow& row, const Comparison& found, const Admission& admission,
                   const RowPolicy& policy);
  // Call this once the table has taken effect, while holding the signing lock.
  absl::Status Store(const std::string& table, uint64_t publication);
  // Opens the cases about records that the table may not change: those of other offices, and the survivors of
  // duplicates. Call it even if the table is refused.
  absl::Status TellOfOtherRecords() { return for_others_.Apply(vault_); }

 private:
  // If the row is about a duplicate, prepares or withdraws a case for the record that was kept in its place.
  absl::Status AddForSurvivor(const ImportedRow& row, const Comparison& found);
  // Prepares to remove the row's conflict, if its source no longer gives the values that were in conflict.
  absl::Status AddSettledConflicts(const ImportedRow& row, const Comparison& found);
  // Prepares the case about a valid row whose entry its source has cancelled, or withdraws it if the row is cancelled again.
  absl::Status AddRestored(const ImportedRow& row, const Comparison& found, const RowPolicy& policy);
  // Prepares to take the refused rows with this good row's number off the list of tasks.
  absl::Status AddSettledRefusals(const ImportedRow& row);
  // Returns the open and the answered cases of held rows with this row's number.
  absl::StatusOr<std::vector<Case>> CasesWithNumberOf(const ImportedRow& row, const Comparison& found);
  // Gives the duplicate's valid row a case if a table has revoked the survivor, because the person has no record then.
  absl::Status OfferReturn(Case duplicate);

  const Source& source() const { return vault_.log().author().source; }

  Vault& vault_;
  const uint64_t keep_years_;
  std::vector<Case> held_;        // the rows that stay unpublished until a clerk decides
  std::vector<Case> duplicates_;  // the valid rows of revoked duplicates
  // The newly suspended rows of duplicates. The same table may reinstate their survivors, or bring them back.
  std::vector<std::pair<RecordId, identity::Record>> suspended_duplicates_;
  CaseChanges for_others_;
  std::optional<std::vector<uint64_t>> held_numbers_;  // Cases::HeldNumbers, loaded on first use
  // The data source's latest values for attributes that a clerk or another source has changed.
  std::vector<LastRowPlan> last_rows_;
  std::vector<uint64_t> settled_;  // the ids of cases whose rows no longer ask for what they did
  // The ids of the refusals of earlier tables, by the hashes of their rows' numbers. They are loaded on first use.
  std::optional<std::multimap<uint64_t, uint64_t>> refusals_;
  std::vector<std::pair<uint64_t, uint64_t>> settled_refusals_;
  // The number of cases that count towards the limit per table. The cases from AddForSurvivor have no limit.
  size_t counted_cases_ = 0;
};

}  // namespace symbolon::office
