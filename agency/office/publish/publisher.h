#pragma once
// Publishing a registry's file: every row attested exactly once, however often and wherever it is interrupted.
//
//   1. finish what earlier programs had begun, and erase the records whose time is over
//   2. read the whole file and refuse it if any row is bad (or note the bad rows, with skip_bad); ask before records are
//      corrected; nothing is sent yet
//   3. read the rows again that are not in the vault yet, or are different there; they go into batches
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
