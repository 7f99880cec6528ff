#pragma once
// Preserves decisions about "ended" (revoked, suspended or erased) records across a restore or a merge of vaults.
// Decisions that the ledger does not show are written to the ErasuresFile, which lies outside the vault and survives a
// restore.

#include <functional>
#include <set>
#include <string>

#include "office/vault/maintenance/merge.h"
#include "office/vault/records/record_writer.h"
#include "office/vault/recovery/recovery_notes.h"

namespace symbolon::office {

// Writes a "late decision" to the ErasuresFile: the revocation or suspension of a record that is already revoked.
// Skips the other records in `ids`, and does nothing while a table is being imported.
absl::Status NoteLateDecisions(Vault& vault, Act act, const std::vector<RecordId>& ids);
// Applies again the decisions about one record version of a restored vault. `lines` is the content of the ErasuresFile,
// and `kept` is the version's state in the restored vault.
absl::Status RepeatLateDecisions(Vault& vault, RecordWriter& writer, const std::set<std::string>& lines,
                                 const DueChange& version, const RecoveryNotes::Kept& kept);

// Two merged vaults may each have a copy of the same record. This function queues each pair in which one copy is
// valid, and the other is revoked, suspended or erased. Call it within the merge's transaction.
absl::Status QueueCopiesOfEnded(Vault& vault, const MergeResult& merge);
// Returns how many pairs an interrupted merge has left in that queue.
absl::StatusOr<uint64_t> CountCopiesOfEnded(Vault& vault);
// Empties that queue: suspends the valid record of each pair, unless the ended record was merely superseded. Returns
// whether any record was suspended.
absl::StatusOr<bool> SuspendCopiesOfEnded(
    Vault& vault, RecordWriter& writer,
    const std::function<absl::StatusOr<bool>(AttestationNumber)>& has_successor);

}  // namespace symbolon::office
