#pragma once
// Reads the last ledger export of a defunct network, for the network that replaces it
// (docs/operating/lost-majority.md).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon {

struct LastExport {
  std::string folder;
  ledger::Trust trust;  // the members and their keys, as of the end of the export
  ledger::StatusSnapshot statuses;
  std::vector<uint64_t> rejected;  // the indexes of the rejected entries, ascending
};

// Audits the whole export, and fails with InvalidArgument if the audit finds a problem. The caller must check that the
// export belongs to the expected network.
absl::StatusOr<LastExport> ReadLastExport(const Observer& observer, const std::string& folder);

// Checks that `head` reaches the checkpoint at which the members have agreed to end the former ledger. Fails with
// InvalidArgument unless `successor` contains the hash of `agreement_file`, and the file contains a checkpoint of
// `former`. Fails with FailedPrecondition (`before_agreed_end`) if `head` lacks entries of that checkpoint.
absl::Status CheckAgreedEnd(const std::string& agreement_file, const ledger::Genesis& successor,
                            const ledger::Genesis& former, const ledger::Head& head);

}  // namespace symbolon
