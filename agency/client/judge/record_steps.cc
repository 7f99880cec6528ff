// These steps of the judge find out whether a record is genuine, and what its status in the ledger is.

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/judge/steps.h"
#include "client/nodes/find_node.h"
#include "client/time_text.h"
#include "client/verdict/node_proofs.h"

namespace symbolon::steps {
namespace {

using identity::Answer;
using identity::PresentationResult;
using ledger::Verdict;

absl::StatusOr<PresentationResult> JudgeCodeByNode(StepContext& step, identity::Presentation& shown) {
  const questions::Proof question{AttestationOf(shown), IssuerOf(shown)};
  RETURN_IF_ERROR(step.Demand(step.evidence.proof, question));
  const NodeProof& proof = *step.evidence.proof;
  if (proof.is_only_at_issuer) {
    PresentationResult record = identity::VerifyPresentation(shown, step.trust(), step.limits);
    RETURN_IF_ERROR(UseSnapshotInsteadOfIssuer(step, question, record));
    return record;
  }
  if (proof.may_be_newer)
    return JudgeNewerPaper(shown, step.trust(), proof.answer.as_of.applied_time_ms, step.limits);
  absl::StatusOr<PresentationResult> record = JudgeByAnswer(shown, proof.answer, step.trust(), step.limits);
  const bool has_proof = !proof.answer.proof.empty();
  if (has_proof && record.ok() && record->facts && !record->facts->head.newer_registry) return record;
  if (proof.is_from_stream) return step.Ask(question);
  // Members whom the post does not know yet may have signed the proof.
  if (has_proof && record.ok() && record->reason != PaperReason::kOtherAttestation)
    RETURN_IF_ERROR(step.Demand(step.evidence.members, questions::Members{}));
  return record;
}

// A statement does not name its network, so only its time tells it from a forgery of the successor's.
bool MayBeOfFormer(const identity::Presentation& shown, const FormerNetwork& former, uint64_t founded_ms) {
  const auto* const signed_part = std::get_if<ledger::SignedStatement>(&shown.proof);
  const uint64_t last_ms = former.trust->date() ? former.trust->date()->time_ms : 0;
  return signed_part == nullptr || signed_part->statement.attested_at_ms <= std::max(founded_ms, last_ms);
}

PresentationResult AsOfFormerNetwork(identity::PresentationFacts facts) {
  std::string last_status = facts.status
                                ? fmt::format("it was valid there on {}", TimeText(facts.head.time_ms))
                                : "its last status there is not known";
  return {PaperReason::kFormerNetwork, std::move(last_status), std::move(facts)};
}

// Returns nothing if the paper cannot be of any predecessor. The result is never green.
absl::StatusOr<std::optional<PresentationResult>> JudgeByPredecessors(const StepContext& step) {
  identity::VerifyOptions limits = step.limits;
  limits.signatures = 0;  // The number is meant for the voters of today.
  const auto* const code = std::get_if<papers::Code>(&step.paper);
  std::optional<PresentationResult> open;
  for (const FormerNetwork& former : *step.evidence.predecessors) {
    PresentationResult record =
        code != nullptr ? identity::VerifyPresentation(code->presentation, *former.trust, limits)
                        : JudgeFormerDocument(std::get<papers::Document>(step.paper), former, limits);
    // This is a short code, or one that voters have signed whom the post does not know.
    if (code != nullptr && record.answer() == Answer::kNotChecked &&
        MayBeOfFormer(code->presentation, former, step.trust().genesis().created_ms)) {
      open = {record.reason,
              "it may be of the network that has ended, whose nodes are gone. Then no node can help: ask the "
              "holder for a certificate of today's network",
              std::nullopt};
    }
    RETURN_IF_ERROR(ApplyStoredStatus(former.stored, limits, record).status());
    if (!record.facts) continue;
    // Each later network lists a former version of an eVisa as revoked, so the one that the seal names decides.
    const bool may_name_other = IsEvisa(*record.facts->record_type) && !record.facts->attestation_number;
    const bool is_red = record.answer() == Answer::kNotVerified;
    if (!is_red) record = AsOfFormerNetwork(*std::move(record.facts));
    if (!may_name_other) return record;
    if (!open || is_red) open = std::move(record);
  }
  return open;
}

// Whether a server lacks the ledger's recent word on a document's list or signer, although it has a connection.
bool HasMissedAnswer(const StepContext& step) {
  if (!step.evidence.post.has_bundle || step.found.parts.reason() != PaperReason::kTooOld) return false;
  // No other node has a better list than one that lacks a change.
  return step.found.by_list ? step.evidence.list->standing.kind != documents::ListStanding::kOutdated
                            : step.found.is_signer_overdue || step.found.details.fell_back;
}

}  // namespace

absl::Status UseSnapshotInsteadOfIssuer(StepContext& step, questions::Proof proof,
                                        PresentationResult& record) {
  proof.may_tell_issuer = true;
  if (!record.facts) return step.Ask(proof);
  const Gathered<NewerStatus>& current = step.evidence.newer_status;
  RETURN_IF_ERROR(step.Await(current, questions::CurrentSnapshot{proof.number}));
  const auto* const snapshot =
      current.is_present() && current->stored.snapshot ? &*current->stored.snapshot : nullptr;
  if (snapshot == nullptr || !snapshot->has_number || !snapshot->status.ok() || snapshot->lacks_signatures)
    return step.Ask(proof);
  ApplyNewerStatus(*current, step.limits, record);
  step.found.details.by_snapshot = true;
  return absl::OkStatus();
}

absl::Status RefuseUnreadable(StepContext& step) {
  step.record() = {PaperReason::kMalformedPresentation, std::get<papers::Unreadable>(step.paper).why,
                   std::nullopt};
  step.found.details.fell_back = step.evidence.post.has_profile && !step.evidence.post.is_connected;
  return absl::OkStatus();
}

absl::Status ProveCode(StepContext& step) {
  identity::Presentation& shown = std::get<papers::Code>(step.paper).presentation;
  const PostState& post = step.evidence.post;
  if (post.asks_nodes) {
    ASSIGN_OR_RETURN(step.record(), JudgeCodeByNode(step, shown));
    step.found.details.fell_back = step.evidence.proof->may_be_newer;
    step.found.by_node = !step.found.details.fell_back && !step.evidence.proof->is_only_at_issuer;
  } else {
    step.record() = identity::VerifyPresentation(shown, step.trust(), step.limits);
    step.found.details.fell_back = post.has_profile && !post.is_connected;
  }
  // A genuine code has a `part` only if its date is in doubt. A valid status in the snapshot does not settle that.
  if (const PresentationResult& record = step.record(); record.facts && !record.part.empty())
    step.Add({PaperReason::kStatusUnknown, record.part});
  return absl::OkStatus();
}

absl::Status ProveBareAttestation(StepContext& step) {
  const uint64_t number = std::get<papers::Attestation>(step.paper).number;
  RETURN_IF_ERROR(step.Await(step.evidence.proof, questions::Proof{number}));
  step.record() = {PaperReason::kStatusUnknown, "", std::nullopt};
  if (step.evidence.proof.is_present())
    step.record() = ReadAttestation(number, step.evidence.proof->answer, step.trust(), step.limits)
                        .value_or(step.record());
  return absl::OkStatus();
}

absl::Status TakeStoredStatus(StepContext& step) {
  const auto& facts = step.record().facts;
  if (!step.evidence.post.has_bundle || !facts || !facts->attestation_number) return absl::OkStatus();
  RETURN_IF_ERROR(
      step.Demand(step.evidence.stored_status, questions::StoredStatus{*facts->attestation_number}));
  ASSIGN_OR_RETURN(const bool by_snapshot,
                   ApplyStoredStatus(*step.evidence.stored_status, step.limits, step.record()));
  step.found.details.by_snapshot |= by_snapshot;
  if (const absl::Status& unread = step.evidence.stored_status->unread_refusal;
      !unread.ok() && !step.found.by_node)
    step.Add({PaperReason::kStatusUnknown, std::string(unread.message()), VerdictPart::kMissing});
  if (step.found.by_node && facts && facts->status)
    step.found.proved = {*facts->attestation_number, *facts->status, facts->head.size, facts->head.time_ms};
  return absl::OkStatus();
}

// The names are also checked while a node answers, so that a wrong one shows before the outage.
absl::Status LeaveOutDistrustedVoters(StepContext& step) {
  if (step.options.distrusted.empty() || (step.found.by_node && !step.evidence.post.has_bundle))
    return absl::OkStatus();
  identity::Presentation shown = std::get<papers::Code>(step.paper).presentation;
  auto* const statement = std::get_if<ledger::SignedStatement>(&shown.proof);
  std::vector<ledger::HeadSignature>& signatures =
      statement != nullptr ? statement->signatures
                           : std::get<ledger::AttestationProof>(shown.proof).head.signatures;
  std::string names;
  for (const std::string& name : step.options.distrusted) {
    const auto voter = FindNode(step.trust().registry(), name);
    RETURN_IF_ERROR(Annotate(voter.status(), "distrusted voters"));
    if (std::erase_if(signatures, [&](const auto& one) { return one.node == voter->node->number; }) > 0)
      names += (names.empty() ? "" : ", ") + voter->node->name;
  }
  const bool rests_on_them = !names.empty() && !step.found.by_node && step.record().facts &&
                             step.record().answer() != Answer::kNotVerified;
  if (rests_on_them && !identity::VerifyPresentation(shown, step.trust(), step.limits).facts)
    step.record() = {Verdict::kSignerDistrusted, names, std::nullopt};
  return absl::OkStatus();
}

absl::Status CheckFreshness(StepContext& step) {
  const auto& facts = step.record().facts;
  if (!step.NeedsFreshStatus() || step.found.by_list || !MayChange(step.record()) ||
      IsRecentHead(facts->head.time_ms, step.limits.now_ms))
    return absl::OkStatus();
  RETURN_IF_ERROR(step.Demand(step.evidence.newest_head, questions::NewestHead{}));
  const NewestKnownHead& newest = *step.evidence.newest_head;
  if (WantsNewer(facts->head, newest, step.limits.now_ms)) {
    const Gathered<NewerStatus>& newer = step.evidence.newer_status;
    RETURN_IF_ERROR(
        step.Await(newer, questions::NewerStatus{*facts->attestation_number, facts->head.time_ms}));
    if (newer.is_present())
      step.found.details.by_snapshot |= ApplyNewerStatus(*newer, step.limits, step.record());
  }
  if (MayChange(step.record()))
    step.Add(JudgeAge(AgeOf(facts->head, newest, step.limits.now_ms), step.limits, step.record()));
  step.found.details.fell_back |= newest.is_cut_off;
  return absl::OkStatus();
}

// Whoever asks an eVisa's issuer is not told the age of the answer, so the offline rules do not apply.
absl::Status RefuseIfCutOff(StepContext& step) {
  if (step.found.details.fell_back) step.Add({PaperReason::kTooOld});
  return absl::OkStatus();
}

// What cannot be settled offline is worth the wait.
absl::Status AwaitSlowLink(StepContext& step) {
  const PostState& post = step.evidence.post;
  const Answer answer = step.found.parts.answer();
  const bool is_open = answer == Answer::kNotChecked || answer == Answer::kStatusUnknown;
  if (!is_open || step.evidence.has_awaited_connection) return absl::OkStatus();
  if (post.is_connecting) return step.Ask(questions::Connection{});
  if ((post.is_connected && !HasMissedAnswer(step)) || !step.NeedsFreshStatus()) return absl::OkStatus();
  // The post may have given up on one slow or stalled node, while the other voters answer.
  RETURN_IF_ERROR(step.Demand(step.evidence.newest_head, questions::NewestHead{}));
  return step.evidence.newest_head->is_cut_off ? absl::OkStatus() : step.Ask(questions::Connection{});
}

// The paper is refused anyway, so a node that fails now costs only this advice.
absl::Status NameSuccessor(StepContext& step) {
  constexpr uint64_t kOldForNodeMs = 600'000;  // The voters sign every ten seconds.
  const auto& facts = step.record().facts;
  if (!step.evidence.post.asks_nodes || !facts || !facts->attestation_number) return absl::OkStatus();
  step.found.details.is_stale_online = !step.found.details.fell_back && facts->status &&
                                       step.limits.now_ms > facts->head.time_ms + kOldForNodeMs;
  if (step.record().reason != PaperReason::kReplaced) return absl::OkStatus();
  const Gathered<NewestVersion>& newest = step.evidence.successor;
  RETURN_IF_ERROR(step.Await(newest, questions::Successor{*facts->attestation_number, facts->issuer}));
  if (!newest.is_present() || newest->attestation == facts->attestation_number) return absl::OkStatus();
  step.found.details.successor = *newest;
  step.record().part = newest->status == ledger::Status::kValid
                           ? "ask for that one"
                           : "that one is " + std::string(ledger::StatusName(newest->status));
  return absl::OkStatus();
}

absl::Status TryPredecessors(StepContext& step) {
  const PresentationResult& record = step.record();
  // The successor's lists call every former version of an eVisa revoked. That says nothing about a seal that names the
  // predecessor.
  const bool may_name_predecessor =
      step.ShowsEvisa() && !record.facts->attestation_number && record.reason == PaperReason::kRevoked;
  // A predecessor does not know that a signer was revoked later.
  if ((record.facts && !may_name_predecessor) || record.reason == PaperReason::kSignerRevoked)
    return absl::OkStatus();
  RETURN_IF_ERROR(step.Demand(step.evidence.predecessors, questions::Predecessors{}));
  ASSIGN_OR_RETURN(std::optional<PresentationResult> former, JudgeByPredecessors(step));
  if (former && (!record.facts || (former->facts && former->facts->attestation_number)))
    step.found.parts = {*std::move(former)};
  return absl::OkStatus();
}

}  // namespace symbolon::steps
