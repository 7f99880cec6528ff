#pragma once
// Two unchanged nodes with one key (Bano et al., "Twins: BFT Systems Made Robust", 2021). The second starts again and again on a copy
// of the first one's disk. Every other node knows one of them or both, and that changes. So together they forget what they have
// signed, and contradict each other, without anybody having written these lies down.

#include <map>
#include <memory>

#include "tests/simulation/simulated_node.h"

namespace symbolon::simulation {

class Twins {
 public:
  // `world` and `first` must outlive it.
  Twins(World* world, uint64_t nodes, SimulatedNode* first, std::unique_ptr<SimulatedNode> twin);

  uint64_t number() const { return number_; }
  SimulatedNode* twin() const { return twin_.get(); }
  void Start() { Change(); }
  void End();

  bool Knows(uint64_t node, bool the_twin) const;
  // Whether it goes to, or comes from, that one of the two. Both take part in all elections, so that both may lead one term.
  bool Passes(const consensus::Message& message, bool the_twin) const;

 private:
  enum class Known : uint8_t { kFirst, kTwin, kBoth };

  void Change();

  World* world_;
  uint64_t nodes_;
  uint64_t number_;
  SimulatedNode* first_;
  Random chance_;
  std::map<uint64_t, Known> known_;  // by node; missing: the first
  bool ended_ = false;
  std::unique_ptr<SimulatedNode> twin_;  // last: it may speak while it ends
};

}  // namespace symbolon::simulation
