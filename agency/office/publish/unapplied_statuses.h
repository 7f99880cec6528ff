#pragma once
// Gathers the suspensions and revocations of a table that are not applied, so that none is lost in silence.

#include <map>
#include <string>

#include "office/publish/publish_options.h"

namespace symbolon::office {

class UnappliedStatuses {
 public:
  // The row on this line would suspend or revoke the record. With `needs_case`, a clerk is asked about it, once for
  // each `row_mark`.
  void Add(RecordId id, Act act, uint64_t line, bool needs_case, uint32_t row_mark = 0);
  // Opens the cases. One about a known row is not opened again if its source gets another name.
  absl::Status OpenCases(Vault& vault, const std::string& table) const;
  // Adds the counts and a sentence to the summary. `why` is a further sentence, or empty.
  void Report(PublishSummary& summary, const std::string& why = "") const;

  // Adds a case for a repeated row, whose status a clerk has taken back. It is not counted.
  void AddRepeated(RecordId id, Act act, uint64_t line, uint32_t row_mark) {
    to_ask_.try_emplace({id, act}, line, row_mark);
  }

 private:
  std::map<std::pair<RecordId, Act>, uint64_t> counted_;                      // with their lines
  std::map<std::pair<RecordId, Act>, std::pair<uint64_t, uint32_t>> to_ask_;  // with their lines and marks
};

}  // namespace symbolon::office
