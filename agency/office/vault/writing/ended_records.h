#pragma once
// Preserves decisions about "ended" (revoked, suspended or erased) records across a restore.
// Decisions that the ledger does not show are written to the ErasuresFile, which lies outside the vault and survives a
// restore.

#include <set>
#include <string>

#include "office/vault/records/recovery_notes.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {

// Writes a "late decision" to the ErasuresFile: the revocation or suspension of a record that is already revoked.
// Skips the other records in `ids`, and does nothing while a table is being imported.
absl::Status NoteLateDecisions(VaultWithSearch& vault, Act act, const std::vector<RecordId>& ids);
// Applies again the decisions about one record version of a restored vault. `lines` is the content of the ErasuresFile,
// and `kept` is the version's state in the restored vault.
absl::Status RepeatLateDecisions(VaultWithSearch& vault, RecordWriter& writer,
                                 const std::set<std::string>& lines, const DueChange& version,
                                 const RecoveryNotes::Kept& kept);

}  // namespace symbolon::office
