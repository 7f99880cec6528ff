#pragma once
// Reads a table on all cores, compares each row with the vault, and plans what publishing would do. A dry run and a
// publication share this stage.

#include <absl/status/statusor.h>

#include <functional>
#include <span>

#include "office/publish/table_plan.h"

namespace symbolon::office {

struct PlanRequest {
  bool needs_intent = false;  // An approver may have to see the rows.
  std::span<const PublishedBatch>
      finished{};  // The rows of these batches count as attested, and not as unchanged.
  // Gets every few hundred rows before they are judged, the bad ones too.
  std::function<absl::Status(std::span<const SurveyedRow>)> on_rows = [](std::span<const SurveyedRow>) {
    return absl::OkStatus();
  };
  // Is called after every few hundred rows, while the vault is not being read. `total` is an estimate, or 0.
  std::function<absl::Status(uint64_t rows, uint64_t total)> between{};
  // Gets the plan after its last row, and must call CheckLimit.
  std::function<absl::Status(TablePlan&)> check_limit{};
};

// A table is read twice if some of its doubts show only after the last row, or if it is an older one whose rows an answer has released.
// The vault's author must have the table's source. The plan refers to `vault`, and to what `table` refers to.
absl::StatusOr<TablePlan> PlanTable(Vault& vault, const TableInput& table, const PlanRequest& request);

// Tells whether one of these batches has attested the version.
absl::StatusOr<bool> IsInBatches(Vault& vault, RecordId id, std::span<const PublishedBatch> batches);

}  // namespace symbolon::office
