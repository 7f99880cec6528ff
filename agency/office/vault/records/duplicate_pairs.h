#pragma once
// Reports two records that may be about one person, for a clerk to review.

#include <absl/status/status.h>

#include "office/model/held_record.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// Adds a pair of possible duplicates to the task lists of their offices. It needs a transaction.
absl::Status NoteDuplicates(VaultWithRecords& vault, uint64_t number_key, OfficeId office,
                            const HeldRecord& twin);

}  // namespace symbolon::office
