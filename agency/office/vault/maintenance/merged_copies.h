#pragma once
// After a merge of vaults, suspends the valid copies of records that the other vault had revoked, suspended or erased.

#include <absl/status/statusor.h>

#include <functional>

#include "office/vault/maintenance/merge.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {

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
