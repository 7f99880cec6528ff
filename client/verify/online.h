#pragma once
// Verifying a presentation with a node's help.

#include <absl/status/statusor.h>

#include "api/client.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// Has the node prove the state of the attestation now, and judges by this proof alone. The node is told the attestation number.
// If it says that the ledger does not know the number, or has rejected its batch, its word counts. `trust` follows the
// members. `linearizable`: the node first waits for everything that was acknowledged anywhere until now.
absl::StatusOr<identity::PresentationResult> VerifyOnline(identity::Presentation presentation,
                                                          ledger::Trust& trust, api::Client& client,
                                                          bool linearizable,
                                                          const identity::VerifyOptions& options);

}  // namespace symbolon
