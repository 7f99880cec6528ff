// Compares the retention period of a table with the agency's, and with the dates of stored records.
#pragma once

#include "office/model/table_outcome.h"
#include "office/vault/vault.h"
#include "tables/mapping.h"

namespace symbolon::office {

// Adds the warnings to `outcome`. `vault` is null if the office has none yet.
absl::Status WarnOfRetention(Vault* vault, const Mapping& mapping, TableOutcome& outcome);

// Removes the warning `retention_not_extended` if the publication has extended all such records.
absl::Status ReviewRetentionWarning(Vault& vault, const Mapping& mapping, TableOutcome& outcome);

}  // namespace symbolon::office
