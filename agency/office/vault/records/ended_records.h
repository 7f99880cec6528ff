#pragma once
// Keeps the decisions about ended records in force through a restore and a merge.

#include <functional>
#include <set>
#include <string>

#include "office/vault/maintenance/merge.h"
#include "office/vault/records/record_writer.h"
#include "office/vault/recovery/recovery_notes.h"

namespace symbolon::office {

// Notes a revocation or suspension in the ErasuresFile, for each of these records that is revoked already. The ledger shows
// no such decision. Decisions that come from tables are not noted.
absl::Status NoteLateDecisions(Vault& vault, Act act, const std::vector<RecordId>& ids);
// Notes in the ErasuresFile that these records are revoked or suspended for fraud. The ledger has no grounds.
absl::Status NoteFraud(Vault& vault, Act act, const std::vector<RecordId>& ids);
// Replays the decisions that these lines of the ErasuresFile have about a version of a restored vault.
absl::Status RepeatLateDecisions(Vault& vault, RecordWriter& writer, const std::set<std::string>& lines,
                                 const DueChange& version, const RecoveryNotes::Kept& kept);

// Queues each MergeConflict::kEnded. Call it within the merge's transaction.
absl::Status QueueCopiesOfEnded(Vault& vault, const MergeResult& merge);
// Returns how many pairs an interrupted merge has left in that queue.
absl::StatusOr<uint64_t> CountCopiesOfEnded(Vault& vault);
// Empties that queue: suspends the valid record of each pair, unless the other one was merely superseded.
// Returns whether it has suspended any.
absl::StatusOr<bool> SuspendCopiesOfEnded(
    Vault& vault, RecordWriter& writer,
    const std::function<absl::StatusOr<bool>(AttestationNumber)>& has_successor);

}  // namespace symbolon::office
