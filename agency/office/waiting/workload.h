#pragma once
// Counts the work of many offices at once, for their supervisor. Records and tasks that the current user may not see
// are not counted.

#include <vector>

#include "office/model/workload.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Returns the work of each of these offices, without that of the offices below it. `first_day` counts from 1970, in
// UTC. No query is made for an office without open tasks.
absl::StatusOr<Workloads> CountWorkloads(Vault& vault, const std::vector<OfficeId>& offices,
                                         uint64_t first_day, uint64_t days);

}  // namespace symbolon::office
