#pragma once
// Exports the ledger directly from a node's store.

#include <absl/status/statusor.h>

#include <string>

#include "client/audit/export.h"

namespace symbolon::cli {

// Exports from the data folder of a stopped node, damaged or not, up to the final head that it has stored. Bytes are taken
// as they lie on disk, and leaf hashes from the stored tiles, so that an audit of the export finds what does not fit. The
// checkpoint is signed with the node's log key.
absl::StatusOr<ExportSummary> ExportFromData(const Observer& observer, const std::string& node_config,
                                             const std::string& out);

}  // namespace symbolon::cli
