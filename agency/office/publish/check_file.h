#pragma once
// The dry run of publishing a table: its first reading, which changes nothing.

#include <absl/status/statusor.h>

#include "office/publish/publish_options.h"

namespace symbolon::office {

// Tells whether every row is good. With a vault, also what was published before, and what would be corrected.
// `lookups` are the agency's, as far as they are known.
absl::StatusOr<PublishSummary> CheckFile(const PublishOptions& options, Vault* vault,
                                         const ledger::LookupRules& lookups = {},
                                         const PublishCallbacks& callbacks = {});

}  // namespace symbolon::office
