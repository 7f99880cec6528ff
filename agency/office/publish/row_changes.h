#pragma once
// Collects what the rows of a table ask for, so that the limit can count it, and a held table forgets nothing.

#include <absl/container/flat_hash_set.h>

#include <map>
#include <vector>

#include "office/model/case.h"
#include "office/model/run_memory.h"
#include "office/publish/status_changes.h"
#include "office/publish/survey.h"
#include "office/rules/admit.h"

namespace symbolon::office {

struct RowChanges {
  struct OnLine {
    RowChange change;
    uint64_t line = 0;
    bool is_counted = true;  // Otherwise it is only held with the rest of its table.
  };
  using Key = std::tuple<uint64_t, RowChange::Kind, uint64_t>;

  std::vector<OnLine> changes{};
  std::vector<uint64_t> new_rows{};  // These are the marks of the other new rows' numbers.
  std::map<Key, Case> examples{};    // A few changes of each kind and attribute keep their row.
  uint64_t records = 0;              // The table lists so many valid or suspended records.

  // The following are kept only for the numbers of rows that are held already. The table replaces the held rows that it
  // lists, unless it still asks for the same, and only lacks `--correct` or `--again`.
  absl::flat_hash_set<uint64_t> listed{};
  absl::flat_hash_set<Key> still_wanted{};

  // Call it for each good row.
  void AddRow(const RunMemory& memory, const SurveyedRow& row, const Comparison& found,
              const Admission& decision);
  // Call it for a row that doubts hold, with the result of MisfitInDoubt.
  void AddMisfit(RowChange misfit, const ImportedRow& row) { Add({std::move(misfit), row.line}, &row); }
  // Call it for a bad row whose status reaches its record.
  void AddListed(const RunMemory& memory, const ImportedRow& row);
  // Call it for the lines of the revoked or erased records that the run leaves as they are, although their rows are admitted.
  void ForgetReturns(const std::set<uint64_t>& lines);
  // Call it once the plan's statuses are final.
  void AddStatuses(const StatusChanges& statuses);

 private:
  void Add(OnLine one, const ImportedRow* row = nullptr);

  std::array<size_t, RowChange::kCountedKinds> examples_of_kind_{};
  SlotSet with_example_{};
};

// Tells whether a person has confirmed that the row replaces its record's values.
bool IsConfirmedCorrection(const RunMemory& memory, const ImportedRow& row, const Comparison& found);
// Returns what a row that doubts hold is to the limit. It is nothing unless the row would change a published record.
std::optional<RowChange> MisfitInDoubt(const RunMemory& memory, const ImportedRow& row,
                                       const Comparison& found);

// Returns what a planned change of a status is to the limit.
RowChange ChangeOfStatus(const PlannedStatus& status);

}  // namespace symbolon::office
