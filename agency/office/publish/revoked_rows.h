#pragma once
// Attests table rows that are already revoked when they are first imported, so that look-ups report their documents as
// revoked. That is permanent, so the user must confirm it once for each mapping. These rows are published last, so they
// cannot block other rows.

#include <map>
#include <set>
#include <vector>

#include "office/executor/executor.h"
#include "office/publish/publish_options.h"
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

  bool HasQuestion() const { return count_ > 0 && !is_confirmed_; }
  // Asks for the confirmation. If the person declines, the rest of the table is still published.
  void Ask(const PublishCallbacks& callbacks);
  // Adds the confirmed rows to `intent`, the description of the import that the approval rules check.
  void AddTo(Intent& intent) const;
  // Adds to `summary` how many revoked rows are attested, or what is still needed to attest them.
  void Report(PublishSummary& summary) const;

  // Stores the confirmation, reads the rows again, and hands them to `attest` in batches. Without a
  // confirmation it does nothing.
  absl::Status Publish(const Mapping& mapping, const Survey& survey,
                       const std::function<absl::Status(std::vector<HeldRecord>)>& attest);

 private:
  Vault* vault_;
  const PublishOptions& options_;
  std::set<uint64_t> erased_numbers_;
  // Whether each row of the table is to be attested as revoked.
  std::vector<bool> is_wanted_;
  std::map<uint64_t, std::vector<size_t>> emptied_;  // RowInWork::emptied, by the places of those rows
  uint64_t count_ = 0;
  bool is_confirmed_ = false;
};

}  // namespace symbolon::office
