// The answers in which a node describes itself: its head, its members and its state.
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "ledger/entries/entry_header.h"
#include "node/answering/answering.h"
#include "node/answering/warnings.h"
#include "node/certificates.h"

#ifndef SYMBOLON_VERSION
#define SYMBOLON_VERSION "unknown"
#endif

namespace symbolon::node {
namespace {

// Of one answer about members. Who wants more asks again behind the last.
constexpr size_t kMaxHistoryBytes = size_t{512} << 10;

std::string_view RoleText(consensus::Role role) {
  switch (role) {
    case consensus::Role::kFollower:
      return "follower";
    case consensus::Role::kPreCandidate:
      return "pre-candidate";
    case consensus::Role::kCandidate:
      return "candidate";
    case consensus::Role::kLeader:
      return "leader";
  }
  return "unknown";
}

uint64_t IndexOf(const Bytes& header) {
  const auto decoded = ledger::DecodeEntryHeader(header);
  return decoded.ok() ? decoded->index : 0;
}

bool IsUnfit(const Context& context, const ConsensusView& consensus) {
  return context.disk_low || context.signing_stopped || context.cannot_answer_leader ||
         consensus.standing != consensus::Standing::kMember;
}

}  // namespace

absl::StatusOr<api::NewestHead> Answering::Head() {
  std::vector<Bytes> cosigned = witnesses_.CosignedByEach();  // first, so that the head covers them
  ASSIGN_OR_RETURN(api::NewestHead newest, queries_.Head());
  newest.cosigned = std::move(cosigned);
  for (KeptEvidence::Item& item : context_->evidence.All()) newest.evidence.push_back(std::move(item.bytes));
  newest.report = {context_->certificate_end_ms,
                   lookups_.DoesLookups(),
                   lookups_.UntaggedTypes(),
                   context_->old_copies.At(context_->runtime->Now()),
                   context_->incarnation,
                   context_->mark_writes,
                   IsUnfit(*context_, others_->view())};
  const auto rolled_back = context_->rolled_back.Get();
  newest.report.old_copies.insert(newest.report.old_copies.end(), rolled_back->begin(), rolled_back->end());
  return newest;
}

absl::StatusOr<api::MembershipState> Answering::Membership(uint64_t after_index) {
  const ReadViewPtr view = applying_->view();
  const ledger::Membership& now = view->membership->membership;
  api::MembershipState out{.applied_index = view->applied_index,
                           .registry_version = now.version,
                           .decided_at = now.decided_at,
                           .in_force_at = now.in_force_at,
                           .carried_out = view->membership->carried_out(),
                           .waits_for = proposing_->waits_for(),
                           .headers = {}};
  size_t bytes = 0;
  for (const Bytes& header : view->membership->headers) {
    if (IndexOf(header) <= after_index) continue;
    bytes += header.size();
    if (!out.headers.empty() && bytes > kMaxHistoryBytes) break;
    out.headers.push_back(header);
  }
  return out;
}

api::NodeState Answering::State() {
  api::NodeState out;
  const ReadViewPtr view = applying_->view();
  out.node_name = context_->files.node_name;
  out.node_number = context_->self.value();
  out.applied_index = view->applied_index;
  out.attestation_count = view->attestation_count;
  out.head_size = view->head_size();
  out.head_time_ms = view->head ? view->head->time_ms : 0;
  out.version = SYMBOLON_VERSION;
  out.rules = applying_->state().Read(
      [](const ledger::State& state, const ReadViewPtr&) { return state.place().rules; });
  out.last_error = context_->last_error();
  const ConsensusView consensus = others_->view();
  out.role = RoleText(consensus.role);
  out.term = consensus.term;
  out.last_index = consensus.last_index;
  out.commit_index = consensus.commit_index;
  out.standing = StandingName(consensus.standing);
  FillMembers(consensus, &out);
  out.warnings =
      FindWarnings(*context_, out,
                   {consensus.configuration.Majority(), applying_->applied(), &view->membership->registry(),
                    lookups_.HasAllSeeds(), lookups_.JournalFailure()});
  for (const CertificateExpiry& certificate : CertificateExpiries(*context_)) {
    out.certificates.push_back({.name = std::string(certificate.name),
                                .time_ms = static_cast<uint64_t>(certificate.expiry_s) * 1000});
  }
  out.advice = FindWrongPeerClocks(*context_, out);
  witnesses_.AddWarnings(out);
  lookups_.AddAdvice(out);
  return out;
}

void Answering::FillMembers(const ConsensusView& consensus, api::NodeState* out) const {
  const MembershipViewPtr members = applying_->membership();
  const ledger::Registry& registry = members->registry();
  if (const auto leader = others_->leader()) {
    if (const auto found = registry.FindNode(leader->value())) out->leader_name = found->node->name;
  }
  out->liars_tolerable = members->membership.in_force.liars;
  out->registry_version = members->membership.version;
  out->change_under_way = members->under_way;
  out->waits_for = proposing_->waits_for();
  const auto self = registry.FindNode(context_->self.value());
  out->kind = others_->removed() ? "removed" : self ? ledger::NodeKindName(self->node->kind) : "joining";
  if (context_->config.is_mirror()) {
    out->kind = out->role = "mirror";
    out->leader_name = consensus.source;
    return;
  }

  const consensus::Configuration& in_force = consensus.configuration;
  const auto catching_up = context_->catching_up.Get();
  const auto reports = context_->reports.Get();
  std::set<uint64_t> ready;
  auto nodes = registry.members();
  // A node whose removal waits still votes.
  for (const consensus::NodeId voter : in_force.voters()) {
    if (const auto ref = registry.FindNode(voter.value()); ref && !ref->node->IsMember())
      nodes.push_back(*ref);
  }
  for (const auto& ref : nodes) {
    const consensus::NodeId number(ref.node->number);
    const bool is_self = number == context_->self;
    const auto peer = is_self ? nullptr : others_->FindPeer(number);
    const bool is_troubled = context_->troubled_peers.Get()->contains(number.value());
    const bool reachable = is_self ? !context_->failed() : peer && peer->Reachable() && !is_troubled;
    if (in_force.IsVoter(number)) {
      ++out->voters;
      if (reachable) ++out->voters_reachable;
      const bool is_unfit = is_self
                                ? IsUnfit(*context_, consensus)
                                : reports->contains(number.value()) && reports->at(number.value()).is_unfit;
      if (reachable && !is_unfit && !catching_up->contains(number.value())) ready.insert(number.value());
    }
    if (is_self) continue;
    std::string problem = peer && !reachable ? std::string(peer->LinkStatus().message()) : "";
    if (is_troubled && problem.empty()) problem = kOneWayPeer;
    const auto found = consensus.peers.find(number.value());
    const bool known = found != consensus.peers.end();
    out->peers.push_back({.name = ref.node->name,
                          .number = number.value(),
                          .address = ref.node->address,
                          .reachable = reachable,
                          .match_index = known ? found->second.match.value() : 0,
                          .kind = in_force.IsVoter(number)     ? "voter"
                                  : in_force.IsLearner(number) ? "learner"
                                                               : "to come",
                          .caught_up = known && found->second.caught_up,
                          .agency = ref.agency->id,
                          .outdated = others_->IsOutdated(number),
                          .last_contact_ms = peer ? peer->LastContactMs() : 0,
                          .problem = std::move(problem)});
  }
  for (const uint64_t node : FindOldCopies(*context_, *out)) ready.erase(node);
  out->failures_tolerable = static_cast<int32_t>(ready.size()) - static_cast<int32_t>(in_force.Majority());
}

}  // namespace symbolon::node
