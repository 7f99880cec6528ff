#pragma once
// Stores whether a record is hidden from other offices. RecordWriter::Restrict checks who may change that.

#include <absl/status/status.h>

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Marks all versions of the record whose newest version is `id`, and logs that. Hiding it ends the requests about it.
// Call this in a transaction.
absl::Status StoreRestriction(VaultWithSearch& vault, RecordId id, OfficeId owner, bool is_restricted);

}  // namespace symbolon::office
