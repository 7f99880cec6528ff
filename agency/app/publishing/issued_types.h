#pragma once
// Tells a registrar that its agency may not issue the records of a table.

#include "app/core/operation.h"
#include "ledger/proofs/trust.h"
#include "office/publish/publisher.h"

namespace symbolon::app {

// Fails with the reason that publishing would get, if the checked table has something to attest that the agency may not
// issue. A node is asked only if `known` forbids it. If none answers, the caller gets a warning instead. The profile must be
// open.
absl::Status CheckMayIssue(Context& context, const ledger::Trust& known,
                           const office::PublishSummary& checked);

// Adds to a node's rejection of a record type what the agency does issue. Any other status stays as it is.
absl::Status ExplainRejectedType(const absl::Status& status, const ledger::Trust& trust,
                                 const std::string& agency);

}  // namespace symbolon::app
