#pragma once
// Counts the work of many offices at once, for their supervisor. Records and tasks that the current user may not see
// are not counted.

#include <map>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

// The numbers of open tasks, by kind.
struct Workload {
  // In order, these count: rejected rows, pairs of possible duplicates, waiting notices from or to partners, requests
  // for approval, changes not yet sent to the ledger, records not yet printed, records that wait for a clerk's
  // decision, and other questions for a clerk.
  uint64_t refused = 0, duplicates = 0, notices = 0, requests = 0, unsent = 0, to_print = 0, undecided = 0,
           cases = 0;
  // True if counting stopped early, because an office has over 1,000 tasks of one kind.
  bool more = false;
  std::vector<uint64_t> registrations{};  // the number of new records on each day

  void Add(const Workload& other);
  uint64_t Sum() const {
    return refused + duplicates + notices + requests + unsent + to_print + undecided + cases;
  }
};

// Returns the work of each of these offices, without that of the offices below it. `first_day` counts from 1970, in
// UTC. No query is made for an office without open tasks.
absl::StatusOr<std::map<OfficeId, Workload>> CountWorkloads(Vault& vault,
                                                            const std::vector<OfficeId>& offices,
                                                            uint64_t first_day, uint64_t days);

}  // namespace symbolon::office
