#pragma once
// Queries that count the records and tasks of offices.

#include <vector>

#include "office/model/workload.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Adds the new, unprinted, unsent and undecided records to each office in `all`, except those that the current user may
// not see. `first_day` is the day of each office's first entry in `registrations`, counted from 1970 in UTC.
absl::Status CountRecordsOfOffices(VaultWithSearch& vault, uint64_t first_day, Workloads& all);
// Counts the acting office's own records of this type that are valid or suspended. The agency itself counts all.
absl::StatusOr<uint64_t> CountRecordsOfType(VaultWithSearch& vault, const identity::RecordType& type);
// Returns every office that has refused input, possible duplicates, cases or notices, and perhaps some others.
absl::StatusOr<std::vector<OfficeId>> OfficesThatMayHaveTasks(VaultWithSearch& vault);

}  // namespace symbolon::office
