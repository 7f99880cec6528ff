#pragma once
// Judges the rows of a table before anything is published.

#include <optional>

#include "office/admission/admitter.h"
#include "office/publish/ended_rows.h"
#include "office/publish/row_statuses.h"
#include "office/publish/survey.h"

namespace symbolon::office {

RowPolicy PolicyOf(const PublishOptions& options, const ImportedRow& row);

// Not thread-safe. The constructor's arguments must outlive it.
class RowJudge {
 public:
  // `ended` has the same table's revoked and suspended rows, and `summary` gets the findings. This judge knows no vault.
  RowJudge(const PublishOptions& options, const EndedRows& ended, PublishSummary& summary)
      : options_(options), ended_(ended), summary_(summary) {}
  // `statuses` collects the changes of status that the rows demand.
  RowJudge(const PublishOptions& options, const EndedRows& ended, PublishSummary& summary, Vault& vault,
           RowStatuses& statuses)
      : options_(options),
        ended_(ended),
        summary_(summary),
        vault_(&vault),
        statuses_(&statuses),
        admitter_(std::in_place, vault, Admitter::kTable) {}

  // Decides whether the row is published, waits for a clerk or is refused. `found` is its comparison with the vault.
  absl::StatusOr<Admission> Judge(SurveyedRow& row, const Comparison& found);

 private:
  using Demand = std::optional<RowStatuses::Demand>;

  absl::StatusOr<RecordFacts> FactsOf(const SurveyedRow& row, const Comparison& found,
                                      const RowPolicy& policy);
  // Queues the row's status, and reports what the row does to the vault's records.
  absl::Status NoteEffects(SurveyedRow& row, const Comparison& found, const Demand& demand,
                           const Admission& decision);

  const PublishOptions& options_;
  const EndedRows& ended_;
  PublishSummary& summary_;
  Vault* vault_ = nullptr;
  RowStatuses* statuses_ = nullptr;
  std::optional<Admitter> admitter_;
};

}  // namespace symbolon::office
