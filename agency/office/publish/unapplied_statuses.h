#pragma once
// Gathers the suspensions and revocations of a table that are not applied, so that none is lost in silence.

#include <map>
#include <string>

#include "office/publish/publish_options.h"
#include "office/publish/short_rows.h"
#include "office/rules/unapplied_case.h"

namespace symbolon::office {

class UnappliedStatuses {
 public:
  // A clerk is asked once about each record, act and `mark`.
  struct Row {
    uint64_t line = 0;
    NotApplied why = NotApplied::kUnknown;
    uint32_t mark = 0;
  };

  // The row would suspend or revoke the record.
  void Add(RecordId id, Act act, const Row& row, bool needs_case = true);
  // Adds a case for a repeated row, whose status a clerk has taken back. It is not counted.
  void AddRepeated(RecordId id, Act act, const Row& row) { to_ask_.try_emplace({id, act}, row); }
  // Tells whether a clerk has answered the case about that row.
  static absl::StatusOr<bool> IsAnswered(Vault& vault, RecordId id, Act act, uint32_t mark);
  // Opens the case `returned_row` about a suspending row that has overridden a clerk's reinstatement.
  static absl::Status AskAboutReturned(Vault& vault, RecordId id, const Row& row, const std::string& table);
  UnknownNumbers& unknown_numbers() { return unknown_numbers_; }
  // Opens the cases. One about a known row is not opened again if its source gets another name.
  absl::Status OpenCases(Vault& vault, const std::string& table) const;
  // Adds the counts and a sentence to the summary. `why` is a further sentence, or empty.
  void Report(PublishSummary& summary, const std::string& why = "") const;

 private:
  std::map<std::pair<RecordId, Act>, uint64_t> counted_;  // with their lines
  std::map<std::pair<RecordId, Act>, Row> to_ask_;
  UnknownNumbers unknown_numbers_;
};

}  // namespace symbolon::office
