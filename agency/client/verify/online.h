#pragma once
// Verifying a presentation with a node's help.

#include <absl/status/statusor.h>

#include <optional>

#include "api/client.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// Asks the node to prove the state of the attestation now, and judges by this proof alone. The node is told the attestation
// number. If it says that the ledger does not know the number, or has rejected its batch, its word counts. `trust` follows
// the members. `linearizable`: the node first waits for everything that was acknowledged anywhere until now.
absl::StatusOr<identity::PresentationResult> VerifyOnline(identity::Presentation presentation,
                                                          ledger::Trust& trust, api::Client& client,
                                                          bool linearizable,
                                                          const identity::VerifyOptions& options);

// Like VerifyOnline, with an answer that the node has already given.
absl::StatusOr<identity::PresentationResult> JudgeAnswer(identity::Presentation presentation,
                                                         const api::Verified& answer, ledger::Trust& trust,
                                                         api::Client& client,
                                                         const identity::VerifyOptions& options);
// Whether the paper may be newer than what the node knows. Only a linearizable answer tells.
inline bool MayBeNewer(const api::Verified& answer) {
  return answer.status == api::AttestationStatus::kUnknown && answer.proof.empty();
}
// Judges a paper for which MayBeNewer holds, if there is no linearizable answer. As offline, its own code counts, unless
// that claims to be older than the node's last entry.
identity::PresentationResult VerifyNewerPaper(const identity::Presentation& presentation,
                                              const ledger::Trust& trust, uint64_t node_time_ms,
                                              const identity::VerifyOptions& options);

uint64_t AttestationOf(const identity::Presentation& presentation);

// Judges by an answer that the node has already given, if `trust` verifies its proof and knows the members up to its head.
// Otherwise returns nullopt, and the caller must use VerifyOnline. The presentation is unchanged afterwards.
std::optional<identity::PresentationResult> VerifyByAnswer(identity::Presentation& presentation,
                                                           const api::Verified& answer,
                                                           const ledger::Trust& trust,
                                                           const identity::VerifyOptions& options);

}  // namespace symbolon
