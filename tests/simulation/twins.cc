#include "tests/simulation/twins.h"

#include <array>
#include <utility>

namespace symbolon::simulation {

Twins::Twins(World* world, uint64_t nodes, SimulatedNode* first, std::unique_ptr<SimulatedNode> twin)
    : world_(world),
      nodes_(nodes),
      number_(first->number()),
      first_(first),
      chance_(world->Chance("twins")),
      twin_(std::move(twin)) {}

void Twins::End() {
  ended_ = true;
  known_.clear();
  twin_->KeepRunning(false);
  twin_->Kill();
}

bool Twins::Knows(uint64_t node, bool the_twin) const {
  const auto found = known_.find(node);
  const Known known = found != known_.end() ? found->second : Known::kFirst;
  return known == Known::kBoth || known == (the_twin ? Known::kTwin : Known::kFirst);
}

bool Twins::Passes(const consensus::Message& message, bool the_twin) const {
  const bool elects = std::holds_alternative<consensus::PreVoteRequest>(message.body) ||
                      std::holds_alternative<consensus::PreVoteReply>(message.body) ||
                      std::holds_alternative<consensus::VoteRequest>(message.body) ||
                      std::holds_alternative<consensus::VoteReply>(message.body);
  return elects || Knows((message.from.value() == number() ? message.to : message.from).value(), the_twin);
}

void Twins::Change() {  // NOLINT(misc-no-recursion): in a later event
  if (ended_) return;
  const auto leads = [](SimulatedNode& node) {
    return node.running() && node.parts()->raft().role() == consensus::Role::kLeader;
  };
  if (leads(*twin_)) world_->Count("twins that lead");
  if (leads(*twin_) && leads(*first_) && twin_->parts()->raft().term() == first_->parts()->raft().term())
    world_->Count("twins that lead one term");
  if (first_->running() && (!twin_->running() || chance_.Chance(0.1))) {
    twin_->Kill();
    twin_->disk().Become(first_->disk());
    twin_->Start();
  }
  for (uint64_t node = 1; node <= nodes_; ++node)
    known_[node] = chance_.Pick(std::array{Known::kFirst, Known::kTwin, Known::kBoth});
  world_->After(chance_.Pick(std::array<Time, 3>{100, 700, 4000}) * kMillisecond, [this] { Change(); });
}

}  // namespace symbolon::simulation
