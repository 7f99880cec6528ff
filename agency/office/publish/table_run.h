#pragma once
// Records one run of publishing a table, so that the run can be undone. Also chooses the revoked or erased records that
// the option PublishOptions::again publishes again.

#include <absl/status/statusor.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/publish/survey.h"

namespace symbolon::office {

// Not thread-safe.
class TableRun {
 public:
  TableRun(Vault& vault, const PublishOptions& options) : vault_(vault), options_(options) {}

  // Call this for each good row, during the first pass over the table.
  absl::Status Add(const ImportedRow& row, const Comparison& found, const Admission& decision);
  // Call this for a bad row that revokes a revoked record, so that no other source brings the record back.
  void AddRevoked(RecordId id) { revoked_.push_back(id); }
  // Call this after the first pass, to choose the rows to publish again. Rows of revoked or erased records are grouped
  // by what revoked them (the enum Ending), such as an undo, a table or a clerk. Only the group that is easiest to
  // reverse is chosen. The other groups get a warning in `survey`.
  absl::Status EndSurvey(const Mapping& mapping, Survey& survey);
  // Returns the lines of the rows that are published again, in ascending order.
  const std::vector<uint64_t>& brought_back() const { return brought_back_; }
  // Tells whether a row revokes a record that only others have revoked so far.
  absl::StatusOr<bool> JoinsRevocation() const;
  // Returns the lines of the groups that were not chosen.
  std::set<uint64_t> LeftEnded() const;
  // Returns how many of the republished rows replace a record whose retention period is over.
  uint64_t superseded() const { return superseded_; }
  const std::string& name() const { return publication_.name; }
  uint64_t checksum() const { return publication_.source; }
  // Returns the text with which the user is asked to confirm the republishing.
  std::string Question() const;

  // Calls `steps` with a wrapper around `step` that assigns every change to one publication (a run that can be undone).
  // Returns the publication's number, or 0 if there was nothing to do.
  absl::StatusOr<uint64_t> CarryOut(uint64_t now_ms, const ApplyStep& step,
                                    const std::function<absl::Status(const ApplyStep&)>& steps);

 private:
  // A row whose record is revoked or erased.
  struct EndedRow {
    uint64_t line = 0;
    RecordId version{};
    Bytes number;
    Ending ending = Ending::kUnknown;
    bool is_expired = false;
  };
  absl::StatusOr<Author> AuthorOfRun();
  // Records that this table repeats a revocation or suspension, so that undoing the earlier table keeps the status.
  absl::Status NoteRepeated(RecordEvent::Kind kind, const std::vector<RecordId>& ids);

  Vault& vault_;
  const PublishOptions& options_;
  Publication publication_;
  std::vector<EndedRow> ended_;
  std::vector<RecordId> revoked_, suspended_;  // the records whose rows have these statuses
  // The numbers of revoked rows, keyed by their normalized form (WithoutSpelling).
  std::multimap<Bytes, Bytes> revoked_numbers_;
  std::vector<uint64_t>
      ended_by_several_;  // Another source has ended these numbers too, and they have no records.
  std::vector<uint64_t> brought_back_;
  std::vector<uint64_t> undissolved_;  // the lines that remove a dissolution from a marriage
  uint64_t superseded_ = 0;
  uint64_t suspended_rows_ = 0;
  // The group of rows that EndSurvey has chosen.
  Ending chosen_group_ = Ending::kByClerk;
};

}  // namespace symbolon::office
