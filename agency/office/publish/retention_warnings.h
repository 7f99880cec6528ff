// Warns if a table's retention period is missing, is shorter than the agency's period, or is longer than the period of
// records that are stored already.
#pragma once

#include "office/model/table_outcome.h"
#include "office/vault/vault.h"
#include "tables/mapping.h"

namespace symbolon::office {

// Adds the warnings to `outcome`. `vault` is null if the office has none yet.
absl::Status WarnOfRetention(Vault* vault, const Mapping& mapping, TableOutcome& outcome);

// Removes the warning `retention_not_extended` if, after publishing, no valid record of the mapping's type has a
// shorter retention period than the mapping sets.
absl::Status ReviewRetentionWarning(Vault& vault, const Mapping& mapping, TableOutcome& outcome);

}  // namespace symbolon::office
