#pragma once
// Publishing a registry's file: every row attested exactly once, however often and wherever it is interrupted.
//
//   read     the mapping, and find the table's source (table_source.h)
//   plan     what each row would do, which changes no record (plan_table.h)
//   approve  the plan, by the person who runs it and by a second clerk (approve_plan.h)
//   apply    it, which reads the new and changed rows a second time (apply_plan.h)
//
// Both readings use all cores. Memory: three batches, about 6 bytes for each row, and 4 for each record of the vault.

#include <absl/status/statusor.h>

#include "office/publish/publish_options.h"

namespace symbolon::office {

// With refusals and not skip_bad the summary comes back with refused > 0 and nothing published, unless all of them only
// wait for a decision or an answer. Its suspensions and revocations are applied even then.
// Other errors: the file, mapping, vault or key cannot be used; the network cannot be reached in time (run again).
absl::StatusOr<PublishSummary> Publish(Registrar& registrar, Vault& vault, const PublishOptions& options,
                                       const PublishCallbacks& callbacks = {});

}  // namespace symbolon::office
