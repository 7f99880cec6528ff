#pragma once
// Reads a table's new and changed rows a second time, and attests them in batches. Others may work between two batches, so
// each row is compared with the vault again when its turn comes.

#include <absl/status/statusor.h>

#include <span>
#include <vector>

#include "office/executor/executor.h"
#include "office/publish/concurrent_changes.h"
#include "office/publish/table_plan.h"

namespace symbolon::office {

// The office that publishes a table, and its caller.
struct PublishingOffice {
  Registrar& registrar;
  Vault& vault;
  ConcurrentChanges& concurrent;
  const PublishCallbacks& callbacks;
  std::span<const PublishedBatch> finished;  // Earlier programs had begun these batches.
};

struct AttestedRows {
  std::vector<RecordId>
      ids{};  // These are the records of the rows, if PublishOptions::out asks for credentials.
  std::vector<uint64_t> waiting{};  // An earlier row has made the rows on these lines wait for a clerk.
};

// Hands the batches to `step`, and counts them in the plan's summary. Fails if the file has changed since it was planned.
absl::StatusOr<AttestedRows> AttestRows(const PublishingOffice& office, const TableInput& table,
                                        TablePlan& plan, uint64_t keep_until_ms, const ApplyStep& step);

}  // namespace symbolon::office
