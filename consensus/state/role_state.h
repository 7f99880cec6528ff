#pragma once
// What a node knows only while it has a role. It is forgotten when the node leaves the role.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <variant>

#include "consensus/locks/lock_state.h"
#include "consensus/state/progress.h"
#include "consensus/state/quorum.h"
#include "consensus/state/read_rounds.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// Raft paper 5.1. A learner is a follower, too.
struct Follower {
  std::optional<NodeId> leader;  // of the current term, once this node has heard from it
  Index proved;                  // up to here this process has found its log equal to that leader's
  SigningState signing = {};
};

// Asks whether it could win an election, before it begins a new term (thesis 9.6).
struct PreCandidate {
  Votes votes;
};

// Raft paper 5.2. The votes include its own.
struct Candidate {
  Votes votes;
};

// Raft paper 5.3, and figure 2, volatile state on leaders.
struct Leader {
  Index term_start;    // its no-op. Until that is committed the leader does not know what is final
  uint64_t since = 0;  // the tick when it was elected
  std::map<NodeId, Progress> progress;  // of every other member, and of removed ones that are still served
  ReadRounds reads;
  uint64_t ticks_since_heartbeat = 0;
  bool has_news = false;  // there may be something to tell followers at the next TakeEffects

  // What it has proposed and not committed: entries with their sizes, for the limit in bytes.
  std::deque<std::pair<Index, size_t>> uncommitted;
  size_t uncommitted_bytes = 0;

  SignatureRounds rounds;
};

// In the order of enum Role.
using RoleState = std::variant<Follower, PreCandidate, Candidate, Leader>;

}  // namespace symbolon::consensus
