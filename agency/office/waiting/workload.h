#pragma once
// Counts the work of many offices at once, for their supervisor. Records and tasks that the current user may not see
// are not counted.

#include <vector>

#include "office/model/workload.h"
#include "office/vault/vault.h"

namespace symbolon::office {

enum class TaskCounting : uint8_t {
  kOnce,  // Each task counts once, so that the counts can be added up.
  // Tasks count as `records waiting` lists them. A refused table counts even if its rows also have a case or a request,
  // and a user with the whole vault finds the refused tables, duplicates and notices of all offices at the agency.
  kAsListed,
};

// Returns the work of each of these offices, without that of the offices below it. `first_day` counts from 1970, in
// UTC. No query is made for an office without open tasks.
absl::StatusOr<Workloads> CountWorkloads(Vault& vault, const std::vector<OfficeId>& offices,
                                         uint64_t first_day, uint64_t days, TaskCounting counting);

}  // namespace symbolon::office
