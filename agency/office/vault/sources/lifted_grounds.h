#pragma once
// Remembers the ground of a suspension that a table has lifted, so that undoing the table puts that ground back. Only
// the grounds that outlast the finding of a paper are kept, because the others decide nothing.

#include <absl/status/statusor.h>

#include "office/model/cause.h"
#include "office/vault/base/merged_vault.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

// Call it in the transaction in which the publication lifts the record's cause.
absl::Status NoteLiftedGround(Database& database, uint64_t publication, RecordIdentity record,
                              Cause::Kind ground);
// Returns Cause::kUnknown if no ground was kept.
absl::StatusOr<Cause::Kind> LiftedGround(VaultWithRecords& vault, uint64_t publication, RecordId id);
// Copies the grounds from `source`, the database of the vault that is being merged.
absl::Status TakeOverLiftedGrounds(Database& database, Database& source, const MergedVault& merged);

}  // namespace symbolon::office
