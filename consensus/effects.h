#pragma once

#include <optional>
#include <ostream>
#include <vector>

#include "consensus/entry.h"
#include "consensus/message.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// What a node has promised (Raft paper figure 2, persistent state). Written whole or not at all.
struct HardState {
  Term term;
  std::optional<NodeId>
      vote;  // the candidate that has this node's vote in `term`; never taken back in that term
  // Why `term` could begin, as bytes (proofs/vote_proofs.h). Raft itself does not look at it.
  Bytes proof = {};

  // Whether they promise the same.
  friend bool operator==(const HardState& a, const HardState& b) {
    return a.term == b.term && a.vote == b.vote;
  }
};

enum class Role { kFollower, kPreCandidate, kCandidate, kLeader };
std::ostream& operator<<(std::ostream& out, Role role);

// The node's role from now on, and the leader that it follows.
struct RoleChange {
  Role role = Role::kFollower;
  Term term;
  std::optional<NodeId> leader;  // this node itself when role is kLeader

  friend bool operator==(const RoleChange&, const RoleChange&) = default;
};

// The end of a read. Every ReadIndex that returned OK ends in exactly one.
struct ReadState {
  ReadId id;
  bool confirmed = false;  // false: no leader confirmed it in time; ask again, under another id
  Index index;  // if confirmed: this index is applied here, and the state machine may answer the read
};

// What became of a proposal.
enum class Outcome {
  kCommitted,  // it is in the log for ever
  kDropped,    // it is not in the log and never will be
  kUnknown,    // it may still commit, or not: ask the ledger by sequence number
};
std::ostream& operator<<(std::ostream& out, Outcome outcome);

// The end of a proposal. Every Propose that returned OK ends in exactly one, unless the process ends first.
struct ProposalOutcome {
  LogPosition position;
  Outcome outcome = Outcome::kUnknown;
};

// The end of a transfer. Every TransferLeadership that returned OK ends in exactly one.
struct TransferOutcome {
  NodeId target;
  bool done = false;  // true: the target was seen as leader. False: given up, and proposals are taken again
};

// What Raft wants done since it was last asked. The driver
// 1. persists {hard_state, locks, append} in one atomic, fsynced write, and sends messages_now at any time;
// 2. when this batch and all batches before it are durable, sends messages_after_persist and calls
//    Raft::Persisted(token).
//
// Batches must become durable in the order in which they were taken. Several may be on their way, and one
// call of Persisted may confirm several. A failed write is final and the process must stop: a second attempt
// could lose what the kernel has already marked as written.
struct Effects {
  std::optional<HardState> hard_state;
  std::optional<Locks> locks;
  // Consecutive entries. The same write cuts what the stored log holds at append.front().index and after.
  std::vector<Entry> append;
  // Unless it is 0, this batch must be confirmed. That also holds for a batch with nothing to write: its
  // messages depend on earlier batches.
  PersistToken token;

  std::vector<Message> messages_now;
  std::vector<Message> messages_after_persist;

  Index commit;      // everything up to here is final, but perhaps not yet durable on this node
  Index applicable;  // min(commit, durable here): the state machine may apply up to here

  std::vector<ReadState> reads;
  std::vector<ProposalOutcome> proposals;
  std::optional<RoleChange> role_change;
  std::vector<TransferOutcome> transfers;
  // The committed configuration entry that removed this node, once, when the node learns of it. The node does
  // not campaign unless a leader's message shows that the notice was wrong.
  std::optional<LogPosition> removed;
};

}  // namespace symbolon::consensus
