#pragma once
// The steps of the judge. judge.cc lists their order for each kind of paper.
//
// A step first demands its evidence, and only then changes the judgement. So a step that has asked a question can run
// again. A step that does not apply to the paper does nothing.

#include <absl/status/status.h>

#include <optional>
#include <utility>

#include "client/judge/judge.h"

namespace symbolon::steps {

struct StepContext {
  ShownPaper& paper;
  const CheckOptions& options;
  const PaperEvidence& evidence;
  const identity::VerifyOptions limits;  // These are the limits of `options`, with the time of `evidence`.
  Judgement& found;
  std::optional<EvidenceQuestion> question = {};

  // Ends the step with a question.
  absl::Status Ask(EvidenceQuestion asked) {
    question = std::move(asked);
    return absl::AbortedError("");
  }
  // Ends the step with a question, unless the piece was gathered. It may be missing or failed.
  template <typename T, typename Asked>
  absl::Status Await(const Gathered<T>& piece, Asked asked) {
    return piece.is_gathered() ? absl::OkStatus() : Ask(std::move(asked));
  }
  // Works like Await, but a piece that has failed ends the whole check with its error.
  template <typename T, typename Asked>
  absl::Status Demand(const Gathered<T>& piece, Asked asked) {
    return piece.is_gathered() ? piece.failure() : Ask(std::move(asked));
  }

  identity::PresentationResult& record() { return found.parts.record; }
  void Add(VerdictPart part) {
    if (part.reason != PaperReason::kAccepted || part.kind == VerdictPart::kMissing)
      found.parts.others.push_back(std::move(part));
  }
  const ledger::Trust& trust() const { return *evidence.post.trust; }
  // Whether the status must be fresh. A post that accepts old statuses goes by their age alone during an outage.
  bool NeedsFreshStatus() const {
    return evidence.post.may_reach_nodes || (evidence.post.has_profile && !limits.accepts_old_status);
  }
  bool ShowsEvisa() { return record().facts && IsEvisa(*record().facts->record_type); }
};

using Step = absl::Status (*)(StepContext&);

// Gives `record` the status from a snapshot, so that its issuer need not hear of this check. If the snapshot cannot
// settle that, it asks for the proof all the same.
absl::Status UseSnapshotInsteadOfIssuer(StepContext& step, questions::Proof proof,
                                        identity::PresentationResult& record);

// record_steps.cc has the steps about a record and its status in the ledger.
absl::Status RefuseUnreadable(StepContext& step);
absl::Status ProveCode(StepContext& step);
absl::Status ProveBareAttestation(StepContext& step);
absl::Status TakeStoredStatus(StepContext& step);
absl::Status LeaveOutDistrustedVoters(StepContext& step);
absl::Status CheckFreshness(StepContext& step);
absl::Status RefuseIfCutOff(StepContext& step);
absl::Status AwaitSlowLink(StepContext& step);
absl::Status NameSuccessor(StepContext& step);
absl::Status TryPredecessors(StepContext& step);

// document_steps.cc has the steps about credentials and seals of this network.
absl::Status VerifySignature(StepContext& step);
absl::Status CheckSigner(StepContext& step);
absl::Status ProveEvisa(StepContext& step);
absl::Status TakeListStatus(StepContext& step);
absl::Status CheckListFreshness(StepContext& step);
absl::Status CheckSignerFreshness(StepContext& step);
absl::Status CheckSignedDates(StepContext& step);
absl::Status CheckWalletQuery(StepContext& step);
// Returns the first part of the verdict on a document by what the post has kept of a former network.
identity::PresentationResult JudgeFormerDocument(const papers::Document& document,
                                                 const FormerNetwork& former,
                                                 const identity::VerifyOptions& limits);

// passport_steps.cc has the steps about zones, chips, visas' terms and a certificate's holder.
absl::Status AuthenticateChipOfZone(StepContext& step);
absl::Status LookUpZone(StepContext& step);
absl::Status CompareChipWithRecord(StepContext& step);
absl::Status AuthenticateIcaoSeal(StepContext& step);
absl::Status ReadEvisaTerms(StepContext& step);
absl::Status CheckSealTerms(StepContext& step);
absl::Status AuthenticateChipOfSeal(StepContext& step);
absl::Status LookUpSealedZone(StepContext& step);
absl::Status RefuseUnlessVisa(StepContext& step);
absl::Status CheckValidity(StepContext& step);
absl::Status CheckDestination(StepContext& step);
absl::Status CompareHolder(StepContext& step);
absl::Status LookUpPassport(StepContext& step);
absl::Status AddChip(StepContext& step);
// Says what holds for a paper and for its passport, each by itself. It adds nothing to the verdict.
absl::Status TellPairApart(StepContext& step);

}  // namespace symbolon::steps
