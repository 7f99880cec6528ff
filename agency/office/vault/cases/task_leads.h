#pragma once
// Finds the stored cases, notices and requests that name a record. Most records have none, and one query shows that.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <set>
#include <span>

#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// What is stored about a version and its earlier versions. Some of it may be settled, or be for another office.
struct TaskLeads {
  std::map<uint64_t, bool> cases;  // For each case, it tells whether that names a second record.
  std::set<uint64_t> pairs;        // the pairs of possible duplicates
  std::set<uint64_t> notices;
  bool has_requests = false;
};

// Announces the queries of ReadTaskLeads, so that they share a round trip to a database server. Use it within a
// ReadScope.
void ExpectTaskLeads(VaultWithSearch& vault, std::span<const RecordId> ids);
// It checks no access rights.
absl::StatusOr<TaskLeads> ReadTaskLeads(VaultWithSearch& vault, RecordId id);

}  // namespace symbolon::office
