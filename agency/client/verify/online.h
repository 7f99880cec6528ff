#pragma once
// Verifies a presentation (the disclosed attributes of a record, with their proofs) with a node's help.

#include <absl/status/statusor.h>

#include <optional>

#include "api/client.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// Asks the node to prove the current status of the record's attestation on the ledger, and judges by that proof. Two
// negative answers need no proof: that the attestation number is unknown, and that the ledger rejected the record's
// batch. The node learns the attestation number. `trust` is updated with membership changes. With `linearizable`, the
// node first catches up with all writes that any node has acknowledged.
absl::StatusOr<identity::PresentationResult> VerifyOnline(identity::Presentation presentation,
                                                          ledger::Trust& trust, api::Client& client,
                                                          bool linearizable,
                                                          const identity::VerifyOptions& options);

// Like VerifyOnline, with an answer that the node has already given.
absl::StatusOr<identity::PresentationResult> JudgeAnswer(identity::Presentation presentation,
                                                         const api::Verified& answer, ledger::Trust& trust,
                                                         api::Client& client,
                                                         const identity::VerifyOptions& options);
// Whether the record may have been published after the node's last entry. Only a linearizable answer can settle that.
inline bool MayBeNewer(const api::Verified& answer) {
  return answer.status == api::AttestationStatus::kUnknown && answer.proof.empty();
}
// Judges a presentation whose record may be newer than the node's last entry, when the node cannot catch up. It
// relies on the status in the presentation, as an offline check does, unless that status is dated before the
// node's last entry.
identity::PresentationResult VerifyNewerPaper(const identity::Presentation& presentation,
                                              const ledger::Trust& trust, uint64_t node_time_ms,
                                              const identity::VerifyOptions& options);

uint64_t AttestationOf(const identity::Presentation& presentation);

// Judges by an answer that the node has already given, without contacting the node. `trust` must verify the answer's
// proof, and know all membership changes up to the answer's ledger head. Otherwise the result is nullopt, and the
// caller must use VerifyOnline. The presentation is unchanged afterwards.
std::optional<identity::PresentationResult> VerifyByAnswer(identity::Presentation& presentation,
                                                           const api::Verified& answer,
                                                           const ledger::Trust& trust,
                                                           const identity::VerifyOptions& options);

}  // namespace symbolon
