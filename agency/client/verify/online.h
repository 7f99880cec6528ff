#pragma once
// Verifies a presentation (the disclosed attributes of a record, with their proofs) with a node's help.

#include <absl/status/statusor.h>

#include "api/client.h"
#include "client/judge/checked_paper.h"

namespace symbolon {

struct OnlineCheck {
  uint64_t now_ms = 0;
  bool linearizable = false;     // The node first catches up with all writes that any node has acknowledged.
  bool accepts_expired = false;  // as in CheckOptions
};

// Asks the node to prove the current status of the record's attestation on the ledger, and judges by that proof. Two
// negative answers need no proof: that the attestation number is unknown, and that the ledger rejected the record's
// batch. The node learns the attestation number. `trust` is updated with membership changes. A visa is judged as
// in its issuer's state.
absl::StatusOr<CheckedPaper> VerifyOnline(identity::Presentation presentation, ledger::Trust& trust,
                                          api::Client& client, const OnlineCheck& how);

}  // namespace symbolon
