// This part of PaperChecker finds the status of an SD-JWT credential or a seal.

#include <chrono>
#include <functional>
#include <utility>

#include "base/status_macros.h"
#include "client/documents/check_document.h"
#include "client/offline/sync_lists.h"
#include "client/verify/join.h"
#include "client/verify/paper_checker.h"

namespace symbolon {
namespace {

// With the time that the nodes may take, a revoked signer counts within a minute.
constexpr std::chrono::seconds kRevokedSignersHold{50};

// Any member can sign a seal, but only for its own travel documents.
void TakeStatusOfEvisa(const identity::PresentationResult& attested, const identity::VerifyOptions& limits,
                       identity::PresentationResult& visa) {
  const auto& proved = attested.facts;
  if (!proved || proved->issuer != visa.facts->issuer || proved->record_type->name != "travel_document") {
    visa = {ledger::Verdict::kNotThisRecord, "the seal names an attestation that is no visa of its signer",
            std::nullopt};
    return;
  }
  identity::PresentationFacts& facts = *visa.facts;
  facts.status = proved->status;
  facts.head = proved->head;
  facts.age_ms = proved->age_ms;
  facts.attested_at_ms = proved->attested_at_ms;
  // A replaced eVisa has always been called revoked. Without this time, fronts say that it may be either.
  if (attested.reason == ledger::Verdict::kRevoked) facts.revoked_at_ms = proved->revoked_at_ms;
  visa.reason = identity::JudgeStatus(facts, limits);
}

}  // namespace

bool PaperChecker::EndsInTime(const CheckOptions& options, const std::function<void()>& call) {
  if (sources_.link == nullptr || options.waits_for_nodes || options.linearizable) {
    call();
    return true;
  }
  const auto running = Background<void>::Start(call);
  const bool has_ended = freshness_->watch().Await([&](auto time) { return running.EndsWithin(time); },
                                                   HeadWatch::Needs::kAnswer);
  if (!has_ended) sources_.link->Wake(/*is_away=*/false);
  return has_ended;
}

void PaperChecker::PrepareLists(const CheckOptions& options) {
  documents::ListCache::Renewal renewal;
  // Only the check that has just set this calls it, so `options` is still alive.
  renewal.ask_ledger = [this, &options](const documents::ListOnLedger& list) {
    // The changes of this network cannot be in a list of its predecessor.
    documents::ListStanding standing{documents::ListStanding::kNoAnswer};
    if (list.network != trust_->network()) return standing;
    EndsInTime(options, [&] {
      standing = freshness_->StandingOf(list.scope, *client_, *trust_, options.linearizable);
    });
    return standing;
  };
  if (!options.linearizable && freshness_->watch().Look().is_cut_off) {
    renewal.within = std::chrono::seconds(1);  // An issuer at home may still answer.
  } else {
    const ClientProfile& profile = freshness_->profile();
    if (options.linearizable || lists_->revoked().IsDue(kRevokedSignersHold))
      offline::LearnRevokedSigners(profile, *trust_, lists_->revoked());
    renewal.ask_nodes = std::bind_front(&offline::ListsOfAgency, std::cref(profile), std::cref(*trust_));
  }
  lists_->set_renewal(std::move(renewal));
}

absl::StatusOr<bool> PaperChecker::AskNodeAboutEvisa(const CheckOptions& options,
                                                     const identity::VerifyOptions& limits,
                                                     CheckedPaper& paper) {
  const uint64_t number = *paper.result.facts->attestation_number;
  absl::StatusOr<NodeAnswer> answer;
  if (!EndsInTime(options, [&] { answer = AskAbout(number, options.linearizable); })) return false;
  RETURN_IF_ERROR(answer.status());
  if (answer->may_be_newer) return false;
  if (answer->verified.proof.empty()) {
    paper.result.part = "the ledger does not have the attestation that the seal names";
    return true;
  }
  auto attested = ReadAttestation(number, answer->verified, *trust_, limits);
  if (!attested.ok() || (attested->facts && attested->facts->head.newer_registry)) {
    RETURN_IF_ERROR(FollowMembers(*client_, *trust_).status());
    identity::AddIssuer(*trust_, *paper.result.facts);
    attested = ReadAttestation(number, answer->verified, *trust_, limits);
  }
  RETURN_IF_ERROR(attested.status());
  TakeStatusOfEvisa(*attested, limits, paper.result);
  return true;
}

absl::Status PaperChecker::JudgeDocument(std::string_view text, const CheckOptions& options,
                                         const identity::VerifyOptions& limits,
                                         const documents::KeyBinding* binding, CheckedPaper& paper) {
  if (client_) PrepareLists(options);
  auto [read, reference] = documents::ReadDocument(text, *trust_, lists_->revoked(), limits.now_ms, binding);
  identity::PresentationResult& result = paper.result = std::move(read);
  if (!result.facts) return absl::OkStatus();
  const std::optional<uint64_t> number = result.facts->attestation_number;
  bool by_node = false;
  if (number && asks()) {
    ASSIGN_OR_RETURN(by_node, AskNodeAboutEvisa(options, limits, paper));
    paper.fell_back = !by_node;
  }
  const bool is_in_snapshot = number && statuses_ && statuses_->snapshot() &&
                              *number < statuses_->snapshot()->statuses.head().head.status_count;
  // An offline post may have a list that is newer than its snapshot.
  const bool by_list = !by_node && !(is_in_snapshot && MayReachNodes());
  if (by_list)
    result = documents::JudgeByList({std::move(result), reference}, *trust_, *lists_, limits,
                                    options.linearizable);
  if (number && statuses_) {
    ASSIGN_OR_RETURN(paper.by_snapshot, statuses_->Amend(result, *trust_, limits));
    if (by_node) RememberRefusal(result);
  }
  const documents::ListStanding& list = lists_->standing();
  // What the ledger has once said about a list also counts offline.
  if (by_list && !paper.by_snapshot && list.kind == documents::ListStanding::kOutdated &&
      list.true_until_ms + kMaxLagMs < limits.now_ms)
    JoinPart(result,
             {ledger::Verdict::kTooOld, "its status list lacks a change, and no newer one could be had",
              VerdictPart::kMissing});
  if (!MayReachNodes()) return absl::OkStatus();
  const FreshnessRule::Outcome fresh = by_list
                                           ? freshness_->ApplyToDocument(result, list, *trust_, client_.get())
                                           : freshness_->ApplyToCode(result, *trust_, limits);
  paper.by_snapshot |= fresh.by_snapshot;
  paper.fell_back |= fresh.is_cut_off;
  const bool is_in_doubt =
      list.kind == documents::ListStanding::kOutdated || list.kind == documents::ListStanding::kNoAnswer;
  if (by_list && options.linearizable && is_in_doubt)
    JoinPart(result, {ledger::Verdict::kTooOld, "its status list may lack the newest changes",
                      VerdictPart::kMissing});
  return absl::OkStatus();
}

}  // namespace symbolon
