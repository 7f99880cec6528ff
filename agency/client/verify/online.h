#pragma once
// Verifies a presentation (the disclosed attributes of a record, with their proofs) with a node's help.

#include <absl/status/statusor.h>

#include "api/client.h"
#include "client/verdict/join.h"

namespace symbolon {

// Asks the node to prove the current status of the record's attestation on the ledger, and judges by that proof. Two
// negative answers need no proof: that the attestation number is unknown, and that the ledger rejected the record's
// batch. The node learns the attestation number. `trust` is updated with membership changes. With `linearizable`, the
// node first catches up with all writes that any node has acknowledged.
absl::StatusOr<JoinedVerdict> VerifyOnline(identity::Presentation presentation, ledger::Trust& trust,
                                           api::Client& client, bool linearizable,
                                           const identity::VerifyOptions& options);

}  // namespace symbolon
