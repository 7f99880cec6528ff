#pragma once
// What the last export of a network says, for its successor (docs/operating/lost-majority.md).

#include <absl/status/statusor.h>

#include <string>

#include "client/observer.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon {

struct LastExport {
  std::string folder;
  ledger::Trust trust;  // dated by its head
  ledger::StatusSnapshot statuses;
};

// Audits all of it. InvalidArgument unless it is sound. The caller must check which network it is of.
absl::StatusOr<LastExport> ReadLastExport(const Observer& observer, const std::string& folder);

}  // namespace symbolon
