#pragma once
// I-17: each entry is dated within a minute of true time while nobody lies, and either a reachable majority's clocks are
// right, or only one clock of four voters or more is wrong.
// It judges by what was done to clocks, machines and links, and never by what a node believes.

#include <map>
#include <set>
#include <utility>

#include "consensus/raft.h"
#include "tests/simulation/machine.h"
#include "tests/simulation/network.h"
#include "tests/simulation/plan.h"

namespace symbolon::simulation {

class DateChecker {
 public:
  // All must outlive it.
  DateChecker(World* world, const Plan* plan, Network* network)
      : world_(world), plan_(plan), network_(network) {}

  void Attach(uint64_t node, const Machine* machine) { nodes_[node].machine = machine; }
  void OnStart(uint64_t node);
  void OnEnd(uint64_t node) { nodes_[node].is_running = false; }
  // Call it after each turn of the node's consensus.
  void OnTurn(uint64_t node, const consensus::Raft& raft);
  // Call it for each committed entry, in order.
  void OnCommitted(const consensus::Entry& entry);

 private:
  struct Node {
    const Machine* machine = nullptr;
    bool is_running = false;
    Time started = 0, last_turn = 0;
    Time reaches_since = 0;   // a majority whose clocks are right
    bool was_misled = false;  // In this process's life, no majority of right clocks was left at some time.
    // These three cover the time since its start, or since it has last recovered.
    std::set<uint64_t> wrong_clocks{}, fast_clocks{};
    size_t fewest_voters = SIZE_MAX;
  };
  // What was true when a leader made an entry.
  struct Made {
    uint64_t true_ms = 0;
    bool must_not_be_ahead = false, must_not_be_behind = false;
    bool own_clock_is_wrong = false, is_first_of_term = false, follows_start = false;
    bool needs_slow_voter = false;  // Without a voter whose clock is slow, it reached no majority.
  };

  bool Reaches(uint64_t from, uint64_t to) const;

  World* const world_;
  const Plan* const plan_;
  Network* const network_;
  std::map<uint64_t, Node> nodes_;
  std::map<std::pair<consensus::Index, consensus::Term>, Made> made_;
  uint64_t last_date_ms_ = 0;
};

}  // namespace symbolon::simulation
