#pragma once
// Detects renewed documents whose previous document is still valid. A renewal states the previous document's number.
// That number may be mistyped, so only a clerk revokes the previous document.

#include <absl/status/statusor.h>

#include <set>
#include <vector>

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Tells whether `record` replaces a document that the actor may see, and that is valid today.
absl::StatusOr<bool> ReplacesValidDocument(VaultWithSearch& vault, const identity::Record& record);
// Tells whether a valid document of the same person replaces this one.
absl::StatusOr<bool> IsReplaced(VaultWithSearch& vault, const identity::Record& document);

// Notes each valid document that one of a stored batch replaces. If a table has published the renewal for the same person,
// that goes onto its source's list (RunMemory::replaced). Otherwise the pair is a possible duplicate. Call it in a transaction.
absl::Status NoteRenewals(VaultWithSearch& vault, const VaultBatch& batch);

// Returns the newest versions of those documents that are neither revoked, suspended nor expired, in ascending order.
absl::StatusOr<std::vector<RecordId>> DocumentsInForce(VaultWithSearch& vault, const std::set<RecordId>& ids,
                                                       size_t most);
// Takes the revoked and expired documents out of `ids`.
absl::Status ForgetEndedDocuments(VaultWithSearch& vault, std::set<RecordId>& ids);

}  // namespace symbolon::office
