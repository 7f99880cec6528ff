// This part of EvidenceSource asks the nodes for proofs.

#include <fmt/format.h>

#include <functional>
#include <map>
#include <utility>

#include "base/status_macros.h"
#include "client/nodes/any_node.h"
#include "client/verdict/node_proofs.h"
#include "client/verify/evidence_source.h"

namespace symbolon {
namespace {

constexpr api::Freshness kAfterAllWrites{.mode = api::Freshness::Mode::kLinearizable};

// A code's `issuer` is empty if its state may hear of it.
EvidenceSource::NodeAnswers AskAboutAll(const std::shared_ptr<api::Client>& client,
                                        const std::vector<questions::Proof>& codes,
                                        api::Freshness freshness) {
  EvidenceSource::NodeAnswers answers(codes.size());
  if (codes.size() == 1) {
    auto answer = VerifyOutside(*client, codes[0].issuer, codes[0].number, freshness);
    if (answer.ok()) answers[0] = *std::move(answer);
    return answers;
  }
  std::vector<uint64_t> numbers;
  std::vector<size_t> places;
  std::map<std::string, bool> would_hear;
  for (size_t i = 0; i < codes.size(); ++i) {
    const auto [issuer, is_new] = would_hear.try_emplace(codes[i].issuer);
    if (is_new) issuer->second = AsksStateOf(*client, issuer->first);
    if (issuer->second) continue;
    numbers.push_back(codes[i].number);
    places.push_back(i);
  }
  const auto take = [&](size_t i, absl::StatusOr<api::Verified> answer) {
    if (answer.ok()) answers[places[i]] = *std::move(answer);
  };
  if (!numbers.empty()) client->VerifyMany(numbers, freshness, take).IgnoreError();
  return answers;
}

}  // namespace

bool EvidenceSource::EndsInTime(const CheckOptions& options, const std::function<void()>& call) {
  offline::PostLink* const sync = link_.sources().link;
  if (sync == nullptr || options.waits_for_nodes || options.linearizable) {
    call();
    return true;
  }
  const auto running = Background<void>::Start(call);
  const bool has_ended = link_.freshness().watch().Await([&](auto time) { return running.EndsWithin(time); },
                                                         HeadWatch::Needs::kAnswer);
  if (!has_ended) sync->Wake(/*is_away=*/false);
  return has_ended;
}

std::string EvidenceSource::IfForeign(const std::string& issuer) {
  return AreOfOneState(link_.freshness().profile().agency, issuer) ? "" : issuer;
}

absl::StatusOr<NodeProof> EvidenceSource::AskForProof(const questions::Proof& asked, bool linearizable) {
  const std::string issuer = IfForeign(asked.issuer);
  api::Client& nodes = *link_.client();
  if (!asked.may_tell_issuer) {
    absl::StatusOr<NodeProof> proof = AskOutside(issuer, asked.number, linearizable);
    if (proof.ok() || !HasNodeOfStateOf(nodes, issuer) || api::CancelScope::token().stop_requested())
      return proof;
    // In an outage the issuer's node is as far away as all others.
    if (!link_.freshness().watch().ReachesAnyVoter()) return proof;
    // A snapshot is never as new as a linearizable read.
    if (!linearizable) return NodeProof{.answer = {}, .is_only_at_issuer = true};
  }
  ASSIGN_OR_RETURN(NodeProof proof, AskOutside("", asked.number, linearizable));
  proof.has_told_issuer = true;
  const bool is_own_node =
      DoubtedAgency(link_.freshness().profile(), link_.trust()->registry(), nodes.NodeName()).empty();
  if (!is_own_node && told_issuers_.insert(issuer).second) {
    note_(
        fmt::format("warning: {} can learn which of its papers is checked here, because neither another "
                    "state's node nor a "
                    "snapshot could answer. Your own node or mirror would prevent that",
                    issuer));
  }
  return proof;
}

absl::StatusOr<NodeProof> EvidenceSource::AskOutside(const std::string& issuer, uint64_t number,
                                                     bool linearizable) {
  api::Client& node = *link_.client();
  std::optional<api::Verified> answer;
  if (!linearizable) {
    ASSIGN_OR_RETURN(answer, VerifyOutside(node, issuer, number, {}));
    if (!MayBeNewer(*answer)) return NodeProof{*std::move(answer)};
  }
  auto call = Background<absl::StatusOr<api::Verified>>::Start(
      [&] { return VerifyOutside(node, issuer, number, kAfterAllWrites); });
  HeadWatch& watch = link_.freshness().watch();
  // Without a bundle, giving up would gain no verdict. A post may be allowed to reach only its own node.
  const bool must_wait = linearizable && link_.sources().bundle.empty() && watch.IsCurrent();
  const bool has_ended =
      must_wait || watch.Await([&](auto time) { return call.EndsWithin(time); }, HeadWatch::Needs::kMajority);
  auto newest = has_ended ? call.Take() : absl::UnavailableError("no majority of the voters can be reached");
  if (newest.ok()) return NodeProof{*std::move(newest)};
  if (linearizable) return newest.status();
  return NodeProof{.answer = *std::move(answer), .may_be_newer = true};
}

// What stays without an answer is asked for singly, which also finds another node.
EvidenceSource::Answers EvidenceSource::AskAboutCodes(std::vector<questions::Proof> codes,
                                                      const CheckOptions& options) {
  offline::PostLink* const sync = link_.sources().link;
  const bool linearizable = options.linearizable, is_limited = sync != nullptr && !options.waits_for_nodes;
  if (!link_.client() || link_.sources().by_snapshot || codes.empty() || (linearizable && !is_limited))
    return {};
  if (linearizable) codes.resize(1);  // Only single questions get a second opinion on how new an answer is.
  for (questions::Proof& code : codes) code.issuer = IfForeign(code.issuer);
  asking_ = Background<NodeAnswers>::Start(std::bind_front(
      &AskAboutAll, link_.client(), std::move(codes), linearizable ? kAfterAllWrites : api::Freshness()));
  HeadWatch& watch = link_.freshness().watch();
  const auto needs = linearizable ? HeadWatch::Needs::kMajority : HeadWatch::Needs::kAnswer;
  if (!is_limited || watch.Await([this](auto time) { return asking_.EndsWithin(time); }, needs))
    return {asking_.Take()};
  asking_.Cancel();
  sync->Wake(/*is_away=*/false);
  return {.has_given_up = link_.ReadBundle().ok()};  // Without a bundle, the check waits for the nodes.
}

absl::StatusOr<std::vector<Gathered<NodeProof>>> EvidenceSource::AskMajority(
    const std::vector<uint64_t>& numbers) {
  RETURN_IF_ERROR(link_.RefreshIfDue());
  api::Client* const node = link_.client().get();
  if (node == nullptr || link_.freshness().watch().Look().is_cut_off)
    return absl::UnavailableError("no majority of the voters answers");
  api::AsOf newest;
  RETURN_IF_ERROR(node->GetStatus({0}, kAfterAllWrites, &newest).status());
  RETURN_IF_ERROR(FollowMembers(*node, *link_.trust()).status());
  std::vector<Gathered<NodeProof>> proofs(numbers.size(), Gathered<NodeProof>::Missing());
  const auto take = [&](size_t i, absl::StatusOr<api::Verified> answer) {
    if (answer.ok()) proofs[i] = Gathered<NodeProof>(NodeProof{*std::move(answer)});
  };
  if (!numbers.empty())
    RETURN_IF_ERROR(node->VerifyMany(numbers, {api::Freshness::Mode::kAtLeast, newest.applied_index}, take));
  return proofs;
}

}  // namespace symbolon
