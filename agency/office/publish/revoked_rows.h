#pragma once
// Attests the rows of a table that arrive revoked, so that look-ups find their papers as revoked. That is permanent, so it
// needs a confirmation, once for each mapping. They come after all other rows, and so hinder none.

#include <set>
#include <vector>

#include "office/executor/executor.h"
#include "office/publish/publisher.h"
#include "office/publish/survey.h"

namespace symbolon::office {

// Not thread-safe. It needs one bit of memory for each row.
class RevokedRows {
 public:
  // A dry run may have no vault.
  RevokedRows(Vault* vault, const PublishOptions& options) : vault_(vault), options_(options) {}

  // During the first pass over the table, call Begin once, and Note for each row that is not refused.
  absl::Status Begin(const Mapping& mapping);
  absl::Status Note(SurveyedRow& row, const Comparison& found);

  bool HasQuestion() const { return count_ > 0 && !is_confirmed_ && options_.confirm_revoked; }
  // Asks for the confirmation. If the person declines, the rest of the table is still published.
  void Ask();
  void AddTo(Intent& intent) const;
  // Adds to `summary` how many revoked rows are attested, or what is missing for that.
  void Report(PublishSummary& summary) const;

  // Stores the confirmation, reads the rows again, and hands them to `attest` in batches. Without a
  // confirmation it does nothing.
  absl::Status Publish(const Mapping& mapping, const Survey& survey,
                       const std::function<absl::Status(std::vector<HeldRecord>)>& attest);

 private:
  Vault* vault_;
  const PublishOptions& options_;
  std::set<uint64_t> erased_numbers_;
  std::vector<bool> is_wanted_;  // indexed by row
  uint64_t count_ = 0;
  bool is_confirmed_ = false;
};

}  // namespace symbolon::office
