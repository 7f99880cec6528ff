#pragma once
// Verifying a presentation with a node's help.

#include <absl/status/statusor.h>

#include <optional>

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

uint64_t AttestationOf(const identity::Presentation& presentation);

// The same by an answer that the node has given already, when that settles it: `trust` verifies its proof, and knows the members
// as far as its head does. Otherwise nothing, and VerifyOnline must tell. The presentation is afterwards as it was.
std::optional<identity::PresentationResult> VerifyByAnswer(identity::Presentation& presentation,
                                                           const api::Verified& answer,
                                                           const ledger::Trust& trust,
                                                           const identity::VerifyOptions& options);

}  // namespace symbolon
