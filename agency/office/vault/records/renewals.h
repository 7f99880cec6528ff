#pragma once
// A renewed document names the one that it replaces. Only a clerk ends that one, because the number may be mistyped.

#include <absl/status/statusor.h>

#include "office/vault/vault.h"

namespace symbolon::office {

// Tells whether `record` replaces a document that the actor may see, and that is valid today.
absl::StatusOr<bool> ReplacesValidDocument(Vault& vault, const identity::Record& record);
// Lists each document of a stored batch and the valid one that it replaces as possible duplicates. It needs a transaction.
absl::Status NoteRenewals(Vault& vault, const VaultBatch& batch);

}  // namespace symbolon::office
