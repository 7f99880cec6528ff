#pragma once
// Carries out the changes of status that a table's plan has.

#include <absl/status/status.h>

#include "office/executor/executor.h"
#include "office/publish/concurrent_changes.h"
#include "office/publish/status_changes.h"

namespace symbolon::office {

// Applies the changes of the kind `act`, for the source of the vault's present author. Call it to revoke and suspend
// before the table's rows are attested, and to reinstate afterwards, so that no outdated version is valid in between.
// With `concurrent`, other programs work between two batches.
absl::Status ApplyStatuses(Vault& vault, const StatusChanges& statuses, Act act, const ApplyStep& step,
                           ConcurrentChanges* concurrent);

// Carries out a plan as a change of this publication, so that undoing the publication takes it back.
absl::StatusOr<Applied> ApplyInPublication(Vault& vault, uint64_t publication, const ApplyStep& step,
                                           Plan plan);

}  // namespace symbolon::office
