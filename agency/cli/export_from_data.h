#pragma once
// The one export that needs a node's own store.

#include <absl/status/statusor.h>

#include <string>

#include "client/audit/export.h"

namespace symbolon::cli {

// From the data folder of a node that does not run, damaged or not, up to the final head that it has stored.
// Bytes are taken as they lie on disk, and leaf hashes from the stored tiles, so that an audit of the export
// finds what does not fit. The checkpoint is signed with the node's log key.
absl::StatusOr<ExportSummary> ExportFromData(const Observer& observer, const std::string& node_config,
                                             const std::string& out);

}  // namespace symbolon::cli
