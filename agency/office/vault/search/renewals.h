#pragma once
// Detects renewed documents whose previous document is still valid. A renewal states the previous document's number.
// That number may be mistyped, so only a clerk revokes the previous document.

#include <absl/status/statusor.h>

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Tells whether `record` replaces a document that the actor may see, and that is valid today.
absl::StatusOr<bool> ReplacesValidDocument(VaultWithSearch& vault, const identity::Record& record);
// For each document in a stored batch that replaces a valid document, adds the pair to the clerks' list of possible
// duplicates. Call it in a transaction.
absl::Status NoteRenewals(VaultWithSearch& vault, const VaultBatch& batch);

}  // namespace symbolon::office
