#pragma once
// Records one run of a table as a publication, and chooses the ended records that PublishOptions::again brings back.

#include <absl/status/statusor.h>

#include <map>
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
  // Chooses the rows to bring back: only those with the lowest Ending in the table. The others get a warning in `survey`.
  absl::Status EndSurvey(const Mapping& mapping, Survey& survey);
  // Returns the lines of the rows that are brought back, in ascending order.
  const std::vector<uint64_t>& brought_back() const { return brought_back_; }
  // Returns how many of those rows supersede an expired record.
  uint64_t superseded() const { return superseded_; }
  const std::string& name() const { return publication_.name; }
  std::string Question() const;

  // Runs `steps` as one publication, and returns its number. That is 0 if there was nothing to do.
  absl::StatusOr<uint64_t> CarryOut(uint64_t now_ms, const ApplyStep& step,
                                    const std::function<absl::Status(const ApplyStep&)>& steps);

 private:
  struct EndedRow {
    uint64_t line = 0;
    RecordId version{};
    Bytes number;
    Ending ending = Ending::kUnknown;
    bool is_expired = false;
  };
  absl::StatusOr<Author> AuthorOfRun();
  absl::Status NoteRepeated(RecordEvent::Kind kind, const std::vector<RecordId>& ids);

  Vault& vault_;
  const PublishOptions& options_;
  Publication publication_;
  std::vector<EndedRow> ended_;
  std::vector<RecordId> revoked_, suspended_;    // the records whose rows have these statuses
  std::multimap<Bytes, Bytes> revoked_numbers_;  // the numbers of revoked rows, by WithoutSpelling
  std::vector<uint64_t> brought_back_;
  std::vector<uint64_t> undissolved_;  // the lines that remove a dissolution from a marriage
  uint64_t superseded_ = 0;
  uint64_t suspended_rows_ = 0;
  Ending weakest_ = Ending::kByClerk;
};

}  // namespace symbolon::office
