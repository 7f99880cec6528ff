// These steps of the judge are about SD-JWT credentials and VDS-NC seals (docs/specification/documents.md section 5).

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/documents/check_document.h"
#include "client/judge/steps.h"
#include "client/verdict/node_proofs.h"
#include "client/wallet/answer.h"

namespace symbolon::steps {
namespace {

using documents::ListStanding;
using identity::PresentationFacts;
using identity::PresentationResult;
using ledger::Verdict;

constexpr uint64_t kRestOfSecondMs = 999;  // The post dates what it knows of a list in whole seconds.

PresentationResult OfRevokedSigner(const api::RevokedSigner& signer) {
  return {PaperReason::kSignerRevoked, signer.agency + " has revoked its signer", std::nullopt};
}

// Any member can sign a seal, but only for its own travel documents.
PresentationResult JudgeEvisaByProof(PresentationFacts facts, const PresentationResult& attested,
                                     const identity::VerifyOptions& limits) {
  const auto& proved = attested.facts;
  if (!proved || proved->issuer != facts.issuer || proved->record_type->name != "travel_document")
    return {Verdict::kNotThisRecord, "the seal names an attestation that is no visa of its signer", {}};
  facts.status = proved->status;
  facts.head = proved->head;
  facts.attested_at_ms = proved->attested_at_ms;
  // A replaced eVisa has always been called revoked. Without this time, interfaces say that it may be either.
  if (attested.reason == PaperReason::kRevoked) facts.revoked_at_ms = proved->revoked_at_ms;
  return JudgeFacts(std::move(facts), limits);
}

PresentationResult JudgeByList(PresentationFacts facts, const documents::StatusReference& reference,
                               const ListEvidence& known, const ledger::Trust& trust,
                               const identity::VerifyOptions& limits) {
  const bool was_revoked = known.expired && known.expired->Get(reference.index) ==
                                                static_cast<uint8_t>(documents::DocumentStatus::kRevoked);
  const documents::StatusList* const list = was_revoked       ? &*known.expired
                                            : known.list.ok() ? &*known.list
                                                              : nullptr;
  const absl::Status valid =
      list != nullptr ? list->CheckValid(facts.issuer, reference) : known.list.status();
  if (list == nullptr || absl::IsInvalidArgument(valid))
    return JudgeFacts(std::move(facts), limits, "its status list: " + std::string(valid.message()));
  if (valid.ok() && list->doubt() && list->doubt()->kind == documents::DateDoubt::kNotYetValid)
    return {Verdict::kHeadFromFuture, "its status list is dated later than this machine's clock",
            std::move(facts)};
  if (valid.ok() && list->doubt())
    return JudgeFacts(std::move(facts), limits, "the certificate of its status list's signer has expired");
  const bool is_suspended =
      list->Get(reference.index) == static_cast<uint8_t>(documents::DocumentStatus::kSuspended);
  facts.status = valid.ok()     ? ledger::Status::kValid
                 : is_suspended ? ledger::Status::kSuspended
                                : ledger::Status::kRevoked;
  facts.head.time_ms = static_cast<uint64_t>(list->issued_s()) * 1000;
  // An eVisa's list is weighed against the snapshot, and the office's clock must not decide that.
  if (facts.attestation_number && list->ledger() && list->ledger()->network == trust.network())
    facts.head.size = list->ledger()->scope.entry;
  return JudgeFacts(std::move(facts), limits);
}

// `is_cut_off` is set if no majority of the voters answers.
absl::StatusOr<StatusAge> AgeOfList(StepContext& step, bool& is_cut_off) {
  const ListStanding& list = step.evidence.list->standing;
  const bool is_outdated = list.kind == ListStanding::kOutdated;
  const uint64_t now_ms = step.limits.now_ms;
  const uint64_t known_ms =
      is_outdated ? list.true_until_ms : std::max(list.true_until_ms, step.record().facts->head.time_ms);
  const uint64_t age_ms = now_ms - std::min(now_ms, known_ms);
  if (list.kind == ListStanding::kNotAsked && age_ms <= kMaxLagMs) return StatusAge{age_ms};
  RETURN_IF_ERROR(step.Demand(step.evidence.newest_head, questions::NewestHead{}));
  const NewestKnownHead& newest = *step.evidence.newest_head;
  is_cut_off = newest.is_cut_off;
  if (is_cut_off && !is_outdated) return StatusAge{age_ms};
  // A slow clock must not prolong an outdated list.
  if (list.kind != ListStanding::kNotAsked) {
    const uint64_t lag_ms = std::max({now_ms, known_ms, is_outdated ? newest.time_ms : 0}) - known_ms;
    return StatusAge{lag_ms, lag_ms};
  }
  // A status changes only by an entry, so a list stays current in a quiet network.
  const Gathered<api::AsOf>& last = step.evidence.last_entry;
  RETURN_IF_ERROR(step.Await(last, questions::LastEntry{}));
  const bool is_quiet =
      last.is_present() && last->applied_index >= newest.size && last->applied_time_ms <= known_ms;
  const uint64_t lag_ms = is_quiet ? 0 : newest.time_ms - std::min(newest.time_ms, known_ms);
  return StatusAge{newest.age_ms + lag_ms, lag_ms};
}

}  // namespace

absl::Status VerifySignature(StepContext& step) {
  const auto& [text, answer] = std::get<papers::Document>(step.paper);
  documents::SignedDocument read = documents::ReadDocument(text, step.trust(), step.limits.now_ms,
                                                           answer != nullptr ? &answer->binding : nullptr);
  step.record() = std::move(read.result);
  if (step.record().reason == PaperReason::kExpired) {
    step.Add({PaperReason::kExpired});
    step.found.details.validity = kHasExpired;
  }
  step.found.list = std::move(read.status);
  step.found.notes = std::move(read.notes);
  step.found.details.fell_back = step.evidence.post.has_profile && !step.evidence.post.is_connected;
  return absl::OkStatus();
}

absl::Status CheckSigner(StepContext& step) {
  if (!step.found.notes.signer) return absl::OkStatus();
  const Gathered<SignerStanding>& signer = step.evidence.signer;
  RETURN_IF_ERROR(step.Await(signer, questions::Signer{*step.found.notes.signer}));
  if (!signer.is_present()) {
    step.Add({PaperReason::kStatusUnknown,
              "its signer may be revoked: " + std::string(signer.failure().message()),
              VerdictPart::kMissing});
  } else if (signer->is_revoked) {
    step.record() = OfRevokedSigner(*step.found.notes.signer);
  } else if (signer->is_overdue) {
    step.found.details.fell_back |= step.evidence.post.has_bundle;
    step.found.is_signer_overdue = !step.evidence.post.has_bundle || !step.limits.accepts_old_status;
  }
  return absl::OkStatus();
}

absl::Status ProveEvisa(StepContext& step) {
  auto& facts = step.record().facts;
  if (!step.evidence.post.asks_nodes || !facts || !facts->attestation_number) return absl::OkStatus();
  const uint64_t number = *facts->attestation_number;
  const Gathered<NodeProof>& proof = step.evidence.proof;
  const questions::Proof question{number, facts->issuer};
  RETURN_IF_ERROR(step.Demand(proof, question));
  if (proof.is_present() && proof->is_only_at_issuer)
    return UseSnapshotInsteadOfIssuer(step, question, step.record());
  step.found.by_node = proof.is_present() && !proof->may_be_newer;
  step.found.details.fell_back |= !step.found.by_node;
  if (!step.found.by_node) return absl::OkStatus();
  if (proof->answer.proof.empty()) {
    step.record().part = "the ledger does not have the attestation that the seal names";
    return absl::OkStatus();
  }
  const auto attested = ReadAttestation(number, proof->answer, step.trust(), step.limits);
  if (!attested.ok() || (attested->facts && attested->facts->head.newer_registry))
    RETURN_IF_ERROR(step.Demand(step.evidence.members, questions::Members{}));
  RETURN_IF_ERROR(attested.status());
  identity::AddIssuer(step.trust(),
                      *facts);  // The members may have changed since the signature was verified.
  step.record() = JudgeEvisaByProof(*std::move(facts), *attested, step.limits);
  return absl::OkStatus();
}

absl::Status TakeListStatus(StepContext& step) {
  auto& facts = step.record().facts;
  const PostState& post = step.evidence.post;
  if (!facts || step.found.by_node || facts->status) return absl::OkStatus();
  // An offline post may have a list that is newer than its snapshot.
  if (facts->attestation_number && post.has_bundle && post.may_reach_nodes) {
    RETURN_IF_ERROR(
        step.Demand(step.evidence.stored_status, questions::StoredStatus{*facts->attestation_number}));
    const auto& snapshot = step.evidence.stored_status->snapshot;
    if (snapshot && snapshot->has_number) return absl::OkStatus();
  }
  RETURN_IF_ERROR(step.Demand(step.evidence.list, questions::List{facts->issuer, step.found.list}));
  step.record() =
      JudgeByList(*std::move(facts), step.found.list, *step.evidence.list, step.trust(), step.limits);
  step.found.by_list = true;
  return absl::OkStatus();
}

absl::Status CheckListFreshness(StepContext& step) {
  const PaperReason reason = step.record().reason;
  if (!step.found.by_list || (reason != PaperReason::kAccepted && reason != PaperReason::kTooOld))
    return absl::OkStatus();
  const ListStanding& list = step.evidence.list->standing;
  const bool is_outdated = list.kind == ListStanding::kOutdated;
  // A grace that has not begun yet shows that the clock was set back since.
  const uint64_t now_ms = step.limits.now_ms;
  const bool has_grace =
      list.true_until_ms <= now_ms + kRestOfSecondMs && now_ms <= list.true_until_ms + kMaxLagMs;
  // What the ledger has once said about a list also counts offline.
  if (is_outdated && !step.found.details.by_snapshot && !has_grace) {
    step.Add({PaperReason::kTooOld, "its status list lacks a change, and no newer one could be had",
              VerdictPart::kMissing});
    return absl::OkStatus();
  }
  if (!step.NeedsFreshStatus()) return absl::OkStatus();
  bool is_cut_off = false;
  ASSIGN_OR_RETURN(const StatusAge age, AgeOfList(step, is_cut_off));
  step.Add(JudgeAge(age, step.limits, step.record()));
  step.found.details.fell_back |= is_cut_off;
  step.found.details.is_list_current =
      list.kind == ListStanding::kCurrent && !is_cut_off && age.lag_ms <= kMaxLagMs;
  if (step.options.linearizable && (is_outdated || list.kind == ListStanding::kNoAnswer))
    step.Add({PaperReason::kTooOld, "its status list may lack the newest changes", VerdictPart::kMissing});
  return absl::OkStatus();
}

// This comes after the status, because a verdict that says how old that is tells more.
absl::Status CheckSignerFreshness(StepContext& step) {
  if (step.found.is_signer_overdue)
    step.Add({PaperReason::kTooOld, "no node has said whether its signer is revoked", VerdictPart::kMissing});
  return absl::OkStatus();
}

absl::Status CheckSignedDates(StepContext& step) {
  const std::optional<documents::DateDoubt>& doubt = step.found.notes.doubt;
  if (!doubt || !step.record().facts) return absl::OkStatus();
  constexpr PaperReason kReasons[] = {Verdict::kHeadFromFuture, PaperReason::kSignerExpired,
                                      PaperReason::kStatusUnknown};
  step.Add({kReasons[doubt->kind], doubt->kind == documents::DateDoubt::kSignerExpired ? "" : doubt->why});
  return absl::OkStatus();
}

absl::Status CheckWalletQuery(StepContext& step) {
  if (!step.record().facts) return absl::OkStatus();
  PresentationFacts& facts = *step.record().facts;
  const wallet::Query& query = std::get<papers::Document>(step.paper).answer->query;
  query.KeepAsked(facts);
  PaperDetails& details = step.found.details;
  details.holder_signed = true;
  details.not_shown = query.NotShown(facts);
  if (query.IsAnsweredBy(facts)) return absl::OkStatus();
  step.Add({PaperReason::kNotAsAsked, facts.record_type != &query.type()
                                          ? fmt::format("it is no {}", query.type().name)
                                          : fmt::format("it lacks {}", fmt::join(details.not_shown, ", "))});
  return absl::OkStatus();
}

PresentationResult JudgeFormerDocument(const papers::Document& document, const FormerNetwork& former,
                                       const identity::VerifyOptions& limits) {
  documents::SignedDocument read = documents::ReadDocument(document.text, *former.trust, limits.now_ms);
  if (former.signer.is_revoked) return OfRevokedSigner(*read.notes.signer);
  if (!read.result.facts) return std::move(read.result);
  return JudgeByList(*std::move(read.result.facts), read.status, former.list, *former.trust, limits);
}

}  // namespace symbolon::steps
