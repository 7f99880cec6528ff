#include "client/verdict/node_proofs.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/nodes/revocation.h"
#include "client/verdict/status_rules.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/entry_header.h"
#include "ledger/members/offices.h"

namespace symbolon {
namespace {

using identity::PresentationResult;
using ledger::Verdict;

// Returns what the presentation shows by itself. How many have signed that does not matter here.
PresentationResult VerifyAlone(const identity::Presentation& shown, const ledger::Trust& trust,
                               const identity::VerifyOptions& limits) {
  return identity::VerifyPresentation(shown, trust, {.now_ms = limits.now_ms});
}

// The receipt says when a revoked record has ended, and whether another has taken its place.
PresentationResult WithRevocation(PresentationResult record, const Bytes& receipt,
                                  const ledger::Trust& trust) {
  if (record.reason != PaperReason::kRevoked) return record;
  const auto revocation =
      ReadRevocation(receipt, trust, record.facts->issuer, *record.facts->attestation_number);
  if (!revocation) return record;
  record.facts->revoked_at_ms = revocation->time_ms;
  return {revocation->successor ? PaperReason::kReplaced : PaperReason::kRevoked, "",
          std::move(record.facts)};
}

// Nobody may have signed that a record was valid after its revocation.
std::vector<std::string> LiarsIn(const PresentationResult& alone, uint64_t revoked_at_ms) {
  std::vector<std::string> liars;
  if (!alone.facts || alone.facts->status != ledger::Status::kValid ||
      alone.facts->head.time_ms <= revoked_at_ms + ledger::kClocksDifferMs)
    return liars;
  for (const ledger::Signer& signer : alone.facts->head.signers) liars.push_back(signer.node);
  return liars;
}

PresentationResult WithoutStatus(PresentationResult alone, PaperReason reason) {
  if (alone.facts) alone.facts->status.reset();
  return {reason, std::move(alone.part), std::move(alone.facts)};
}

}  // namespace

uint64_t AttestationOf(const identity::Presentation& presentation) {
  const auto* const statement = std::get_if<ledger::SignedStatement>(&presentation.proof);
  return statement != nullptr ? statement->statement.attestation_number
                              : std::get<ledger::AttestationProof>(presentation.proof).attestation_number;
}

std::string IssuerOf(const identity::Presentation& presentation) {
  if (const auto* const signed_part = std::get_if<ledger::SignedStatement>(&presentation.proof))
    return signed_part->statement.issuer;
  const auto entry =
      ledger::DecodeEntryHeader(std::get<ledger::AttestationProof>(presentation.proof).entry_header);
  const auto batch = entry.ok() ? ledger::DecodeSignedBatch(entry->payload) : entry.status();
  return batch.ok() ? batch->header.issuer : "";
}

absl::StatusOr<PresentationResult> JudgeByAnswer(identity::Presentation& shown, const api::Verified& answer,
                                                 const ledger::Trust& trust,
                                                 const identity::VerifyOptions& limits) {
  if (answer.proof.empty()) {
    PresentationResult alone = VerifyAlone(shown, trust, limits);
    if (answer.status == api::AttestationStatus::kVoid)
      return WithoutStatus(std::move(alone), Verdict::kAttestationVoid);
    if (alone.facts) return WithoutStatus(std::move(alone), PaperReason::kStatusUnknown);
    return PresentationResult{
        Verdict::kUnknownAttestation, "the paper is altered, or of another network", {}};
  }
  ASSIGN_OR_RETURN(ledger::AttestationProof proof, ledger::DecodeAttestationProof(answer.proof));
  if (proof.attestation_number != AttestationOf(shown))
    return PresentationResult{PaperReason::kOtherAttestation, "", {}};
  // Swapping the proofs saves a copy of the presentation.
  auto own_proof = std::exchange(shown.proof, std::move(proof));
  PresentationResult record =
      WithRevocation(identity::VerifyPresentation(shown, trust, limits), answer.revocation, trust);
  shown.proof = std::move(own_proof);
  if (record.facts && record.facts->revoked_at_ms)
    record.liars = LiarsIn(VerifyAlone(shown, trust, limits), *record.facts->revoked_at_ms);
  return record;
}

PresentationResult JudgeNewerPaper(const identity::Presentation& shown, const ledger::Trust& trust,
                                   uint64_t node_time_ms, const identity::VerifyOptions& limits) {
  PresentationResult record = identity::VerifyPresentation(shown, trust, limits);
  const bool is_too_early =
      record.facts && record.facts->head.time_ms + ledger::kClocksDifferMs < node_time_ms;
  if (!is_too_early && record.reason != Verdict::kTooFewSignatures) return record;
  record = VerifyAlone(shown, trust, limits);
  if (!record.facts) return record;
  return WithoutStatus(std::move(record), PaperReason::kStatusUnknown);
}

absl::Status NotProved(uint64_t number, const std::string& why) {
  return absl::DataLossError(
      fmt::format("the node does not prove that attestation {} is the one that was asked for ({}): do not "
                  "believe it, and ask another node",
                  number, why));
}

absl::StatusOr<ledger::AttestationFacts> ProveAttestation(uint64_t number, const api::Verified& answer,
                                                          const ledger::Trust& trust,
                                                          const identity::VerifyOptions& limits) {
  const auto proof = ledger::DecodeAttestationProof(answer.proof);
  Digest commitment;
  if (!proof.ok() || answer.commitment.size() != commitment.size() || proof->attestation_number != number)
    return NotProved(number, "the proof cannot be read");
  std::ranges::copy(answer.commitment, commitment.begin());
  auto proved = ledger::VerifyAttestation(*proof, commitment, trust, {.signatures = limits.signatures});
  if (!proved.ok()) return NotProved(number, proved.message());
  return *std::move(proved);
}

PresentationResult JudgeAttestation(const api::Verified& answer, ledger::AttestationFacts proved,
                                    const ledger::Trust& trust, const identity::VerifyOptions& limits) {
  identity::PresentationFacts facts;
  facts.record_type = identity::FindRecordType(proved.batch.record_type, proved.batch.version);
  if (facts.record_type == nullptr) return {Verdict::kUnknownRecordType, "entry of the batch", {}};
  facts.issuer = proved.batch.issuer;
  facts.office = ledger::OfficeOfKey(proved.batch.key_id);
  facts.attestation_number = proved.attestation_number;
  facts.attested_at_ms = proved.entry.time_ms;
  facts.head = std::move(proved.head);
  facts.status = proved.status;
  AddIssuer(trust, facts);
  return WithRevocation(JudgeFacts(std::move(facts), limits), answer.revocation, trust);
}

absl::StatusOr<PresentationResult> ReadAttestation(uint64_t number, const api::Verified& answer,
                                                   const ledger::Trust& trust,
                                                   const identity::VerifyOptions& limits) {
  ASSIGN_OR_RETURN(ledger::AttestationFacts proved, ProveAttestation(number, answer, trust, limits));
  return JudgeAttestation(answer, std::move(proved), trust, limits);
}

}  // namespace symbolon
