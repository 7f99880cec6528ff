#include "node/agreement/vote_signing.h"

#include <utility>
#include <vector>

#include "base/labels.h"
#include "node/applying/membership_view.h"

namespace symbolon::node {
namespace {

using consensus::Ballot;
using consensus::Configuration;
using consensus::NodeId;
using consensus::Signing;

Bytes SignedBytes(const Digest& network, const Ballot& ballot) {
  return Writer()
      .Label(labels::kVote)
      .Fixed(network)
      .U8(static_cast<uint8_t>(ballot.kind))
      .U64(ballot.term.value())
      .U64(ballot.candidate.value())
      .U64(ballot.last.index.value())
      .U64(ballot.last.term.value())
      .Take();
}

// Members change one voter at a time, on the way to what is decided. So these are the sets that may be in force where a
// node is one step further than `now`.
void AddSteps(const Configuration& now, const Configuration& decided, std::vector<Configuration>* out) {
  out->push_back(now);
  for (const NodeId voter : decided.voters()) {
    if (now.IsVoter(voter)) continue;
    std::vector<NodeId> more = now.voters();
    more.push_back(voter);
    out->emplace_back(std::move(more), std::vector<NodeId>(), now.liars());
  }
  for (const NodeId voter : now.voters()) {
    if (decided.IsVoter(voter)) continue;
    std::vector<NodeId> fewer = now.voters();
    std::erase(fewer, voter);
    out->emplace_back(std::move(fewer), std::vector<NodeId>(), now.liars());
  }
}

}  // namespace

Signing::Check KnownMembers::Check(NodeId node, ByteView bytes, const Signature& signature) const {
  const auto found = newest().registry->FindNode(node.value());
  if (!found) return Signing::Check::kUnknownVoter;
  return VerifySignature(found->node->log_key, bytes, signature) ? Signing::Check::kGood
                                                                 : Signing::Check::kWrong;
}

std::vector<Configuration> KnownMembers::Ahead() const {
  std::vector<Configuration> ahead;
  if (callers == nullptr) return ahead;
  for (const ledger::Configuration& each : callers->ConfigurationsAhead(*applied))
    ahead.push_back(ToRaft(each));
  return ahead;
}

Signing VoteSigning(const Digest& network, const SigningKey* log_key, std::function<KnownMembers()> known) {
  const auto check = [network, known](NodeId voter, const Ballot& ballot, const Signature& signature) {
    return known().Check(voter, SignedBytes(network, ballot), signature);
  };
  const auto configurations = [known](const Configuration& newest) {
    const KnownMembers members = known();
    const Configuration decided = ToRaft(ledger::MembersOf(*members.newest().registry));
    // Any of them, wherever the candidate's log ended: whoever shows a step can make up its index.
    std::vector<Configuration> out = members.Ahead();
    out.push_back(ToRaft(members.applied->membership.in_force));
    AddSteps(newest, decided, &out);
    AddSteps(ToRaft(members.newest().in_force), decided, &out);
    return out;
  };
  return {.sign = [network,
                   log_key](const Ballot& ballot) { return log_key->Sign(SignedBytes(network, ballot)); },
          .check = check,
          .configurations = configurations};
}

}  // namespace symbolon::node
