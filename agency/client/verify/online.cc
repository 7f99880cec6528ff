#include "client/verify/online.h"

#include <utility>

#include "base/status_macros.h"
#include "client/profile.h"
#include "client/revocation.h"

namespace symbolon {
namespace {

using identity::PresentationResult;
using ledger::Verdict;

// What the presentation shows by itself. How many have signed that does not matter here.
PresentationResult VerifyAlone(const identity::Presentation& shown, const ledger::Trust& trust,
                               const identity::VerifyOptions& options) {
  return identity::VerifyPresentation(shown, trust, {.now_ms = options.now_ms});
}

// When it was revoked, and whether another certificate took its place.
void AddRevocation(const Bytes& receipt, const ledger::Trust& trust, const PresentationResult& alone,
                   PresentationResult& result) {
  const auto revocation =
      ReadRevocation(receipt, trust, result.facts->issuer, *result.facts->attestation_number);
  if (!revocation) return;
  result.facts->revoked_at_ms = revocation->time_ms;
  if (revocation->successor) result.reason = Verdict::kReplaced;
  // Nobody may have signed that it was valid after that.
  if (!alone.facts || alone.facts->status != ledger::Status::kValid) return;
  if (alone.facts->head.time_ms <= revocation->time_ms + ledger::kClocksDifferMs) return;
  for (const ledger::Signer& signer : alone.facts->head.signers) result.liars.push_back(signer.node);
}

// By the node's proof, in place of the one that is shown. That one is put back.
PresentationResult VerifyByProof(identity::Presentation& shown, ledger::AttestationProof proof,
                                 const Bytes& revocation, const ledger::Trust& trust,
                                 const identity::VerifyOptions& options) {
  auto own_proof = std::exchange(shown.proof, std::move(proof));
  PresentationResult result = identity::VerifyPresentation(shown, trust, options);
  shown.proof = std::move(own_proof);
  if (result.reason != Verdict::kRevoked) return result;
  AddRevocation(revocation, trust, VerifyAlone(shown, trust, options), result);
  return result;
}

}  // namespace

uint64_t AttestationOf(const identity::Presentation& presentation) {
  const auto* const statement = std::get_if<ledger::SignedStatement>(&presentation.proof);
  return statement != nullptr ? statement->statement.attestation_number
                              : std::get<ledger::AttestationProof>(presentation.proof).attestation_number;
}

std::optional<PresentationResult> VerifyByAnswer(identity::Presentation& presentation,
                                                 const api::Verified& answer, const ledger::Trust& trust,
                                                 const identity::VerifyOptions& options) {
  absl::StatusOr<ledger::AttestationProof> proof = ledger::DecodeAttestationProof(answer.proof);
  if (!proof.ok() || proof->attestation_number != AttestationOf(presentation)) return std::nullopt;
  PresentationResult result =
      VerifyByProof(presentation, *std::move(proof), answer.revocation, trust, options);
  if (!result.facts || result.facts->head.newer_registry) return std::nullopt;
  return result;
}

absl::StatusOr<PresentationResult> VerifyOnline(identity::Presentation presentation, ledger::Trust& trust,
                                                api::Client& client, bool linearizable,
                                                const identity::VerifyOptions& options) {
  const uint64_t number = AttestationOf(presentation);
  constexpr api::Freshness kLinearizable{.mode = api::Freshness::Mode::kLinearizable};
  ASSIGN_OR_RETURN(api::Verified answer,
                   client.Verify(number, linearizable ? kLinearizable : api::Freshness()));
  if (MayBeNewer(answer) && !linearizable) {
    ASSIGN_OR_RETURN(answer, client.Verify(number, kLinearizable));
  }
  return JudgeAnswer(std::move(presentation), answer, trust, client, options);
}

PresentationResult VerifyNewerPaper(const identity::Presentation& presentation, const ledger::Trust& trust,
                                    uint64_t node_time_ms, const identity::VerifyOptions& options) {
  PresentationResult result = identity::VerifyPresentation(presentation, trust, options);
  const bool is_too_early =
      result.facts && result.facts->head.time_ms + ledger::kClocksDifferMs < node_time_ms;
  if (!is_too_early && result.reason != Verdict::kTooFewSignatures) return result;
  result = VerifyAlone(presentation, trust, options);
  if (!result.facts) return result;
  result.facts->status.reset();
  result.reason = Verdict::kStatusUnknown;
  return result;
}

absl::StatusOr<PresentationResult> JudgeAnswer(identity::Presentation presentation,
                                               const api::Verified& answer, ledger::Trust& trust,
                                               api::Client& client, const identity::VerifyOptions& options) {
  if (auto settled = VerifyByAnswer(presentation, answer, trust, options)) return *std::move(settled);
  const uint64_t number = AttestationOf(presentation);
  if (answer.proof.empty()) {
    PresentationResult alone = VerifyAlone(presentation, trust, options);
    if (alone.facts) alone.facts->status.reset();
    const bool is_void = answer.status == api::AttestationStatus::kVoid;
    alone.reason = is_void       ? Verdict::kAttestationVoid
                   : alone.facts ? Verdict::kStatusUnknown
                                 : Verdict::kUnknownAttestation;
    if (alone.reason == Verdict::kUnknownAttestation)
      alone.part = "the paper is altered, or of another network";
    return alone;
  }
  ASSIGN_OR_RETURN(ledger::AttestationProof proof, ledger::DecodeAttestationProof(answer.proof));
  if (proof.attestation_number != number) return PresentationResult{Verdict::kOtherAttestation, "", {}};
  RETURN_IF_ERROR(FollowMembers(client, trust).status());  // to those who have signed the proof
  return VerifyByProof(presentation, std::move(proof), answer.revocation, trust, options);
}

}  // namespace symbolon
