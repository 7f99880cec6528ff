#pragma once
// Exports the ledger directly from a node's store.

#include <absl/status/statusor.h>

#include <string>

#include "client/audit/export.h"

namespace symbolon::cli {

// Exports the ledger from the data folder of a stopped node, up to the last stored tree head that a quorum has signed.
// The folder may be damaged. Entries and Merkle leaf hashes are copied from disk as they are, so that an audit of the
// export detects any mismatch. The export's checkpoint is signed with the node's log key.
absl::StatusOr<ExportSummary> ExportFromData(const Observer& observer, const std::string& node_config,
                                             const std::string& out);

}  // namespace symbolon::cli
