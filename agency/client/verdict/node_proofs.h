#pragma once
// Judges a record by what a node has answered about its attestation. The functions have no side effects, and return
// the first part of a verdict.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "api/backend.h"
#include "identity/verify_presentation.h"

namespace symbolon {

uint64_t AttestationOf(const identity::Presentation& presentation);
// Returns the id of the agency that the presentation names, which is not verified.
std::string IssuerOf(const identity::Presentation& presentation);

// Whether the record may have been published after the node's last entry. Only a linearizable answer can settle that.
inline bool MayBeNewer(const api::Verified& answer) {
  return answer.status == api::AttestationStatus::kUnknown && answer.proof.empty();
}

// Judges by the node's proof in place of the presentation's own, which is unchanged afterwards. Two negative answers
// need no proof: that the number is unknown, and that the ledger has rejected the record's batch. Fails if the proof
// cannot be decoded.
absl::StatusOr<identity::PresentationResult> JudgeByAnswer(identity::Presentation& shown,
                                                           const api::Verified& answer,
                                                           const ledger::Trust& trust,
                                                           const identity::VerifyOptions& limits);

// Judges a presentation whose record may be newer than the node's last entry, when the node cannot catch up. It
// relies on the status in the presentation, as an offline check does, unless that status is dated before the
// node's last entry.
identity::PresentationResult JudgeNewerPaper(const identity::Presentation& shown, const ledger::Trust& trust,
                                             uint64_t node_time_ms, const identity::VerifyOptions& limits);

// Returns the error for a node whose answer does not prove what was asked.
absl::Status NotProved(uint64_t number, const std::string& why);
// Verifies a node's answer without a presentation. Fails with NotProved.
absl::StatusOr<ledger::AttestationFacts> ProveAttestation(uint64_t number, const api::Verified& answer,
                                                          const ledger::Trust& trust,
                                                          const identity::VerifyOptions& limits);
// Judges what ProveAttestation has returned. The facts have no attributes.
identity::PresentationResult JudgeAttestation(const api::Verified& answer, ledger::AttestationFacts proved,
                                              const ledger::Trust& trust,
                                              const identity::VerifyOptions& limits);
// Calls ProveAttestation and JudgeAttestation.
absl::StatusOr<identity::PresentationResult> ReadAttestation(uint64_t number, const api::Verified& answer,
                                                             const ledger::Trust& trust,
                                                             const identity::VerifyOptions& limits);

}  // namespace symbolon
