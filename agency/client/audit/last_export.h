#pragma once
// What the last export of a network says, for its successor (docs/operating/lost-majority.md).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon {

struct LastExport {
  std::string folder;
  ledger::Trust trust;  // dated by its head
  ledger::StatusSnapshot statuses;
  std::vector<uint64_t> rejected;  // indexes of entries, ascending
};

// Audits the whole export, and fails with InvalidArgument unless it is sound. The caller must check its network.
absl::StatusOr<LastExport> ReadLastExport(const Observer& observer, const std::string& folder);

// Fails with InvalidArgument unless the successor's genesis names the agreement in this file, and that has a checkpoint of
// `former`. FailedPrecondition (`before_agreed_end`) if `head` lacks entries of that checkpoint.
absl::Status CheckAgreedEnd(const std::string& agreement_file, const ledger::Genesis& successor,
                            const ledger::Genesis& former, const ledger::Head& head);

}  // namespace symbolon
