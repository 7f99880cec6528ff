#pragma once

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <vector>

#include "consensus/configuration.h"
#include "consensus/effects.h"
#include "consensus/errors.h"
#include "consensus/log_view.h"
#include "consensus/message.h"
#include "consensus/options.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// Raft (Ongaro and Ousterhout 2014; Ongaro's thesis 2014) as a state machine. Its inputs are ticks, messages,
// proposals and completions. Its outputs are Effects. It has no thread, no clock and no source of randomness
// of its own, and does no I/O except through the LogView it is given: the same inputs give the same outputs.
//
// A driver's loop:
//
//     feed inputs (Step, Tick, Propose, ...); while (raft->HasEffects()) { carry out *raft->TakeEffects(); }
//
// Not thread-safe: one thread (or strand) owns it.
//
// Errors. InvalidArgument from Step: the message was refused. The log, the vote and the commit index are as
// before; the sender's term may have been adopted. FailedPrecondition: the same, because it names voters who are not known
// here. An error from TakeEffects is final: the log cannot be
// read, has lost durable data, or contradicts what is committed. Every later call returns the same error, and
// the process should stop with it.
//
// Read also effects.h, options.h, and 'What the driver promises' in docs/specification/consensus.md. The folder protocol/ implements
// the contract, one file for each part of Raft.
class Raft {
 public:
  // `log` and `hard_state` are what the process found on its disk (a first start finds an empty log and a
  // default HardState). `log` must outlive the instance. DataLoss when they cannot both be whole, for example
  // when the log ends in a later term than `hard_state` has: then the node no longer knows what it promised.
  static absl::StatusOr<std::unique_ptr<Raft>> Create(Options options, HardState hard_state,
                                                      const LogView* log);

  virtual ~Raft() = default;

  // A copy that goes its own way, for exploring what could happen next. The copy reads `log`, which must now hold the
  // same entries as the original's log, and must outlive the copy.
  virtual std::unique_ptr<Raft> Clone(const LogView* log) const = 0;

  // --- inputs ---

  // One unit of time has passed. After a pause of the process, deliver the waiting messages first and tick
  // once: missed ticks are not made up for.
  virtual void Tick() = 0;

  // A message from an authenticated member of the same network.
  virtual absl::Status Step(Message message) = 0;

  // Appends an entry; `make` gives its bytes for the position that it gets. OK: the position, and exactly one
  // ProposalOutcome later. Errors (errors.h): not leader, transferring, busy, no space. Then nothing was
  // appended and `make` was not called. Entries proposed between two TakeEffects travel together.
  virtual absl::StatusOr<LogPosition> Propose(const EntryFactory& make) = 0;

  // Changes the members (thesis 4.1) by an entry, which Options::read_configuration must read as `next`. OK:
  // `next` is in force from now on, and one ProposalOutcome follows, as for Propose. Proposing the members
  // that are in force is allowed. Refused, with the reason and what to do:
  //   Unavailable          an earlier change is not committed yet, or this leader has committed no entry of its own term yet
  //   InvalidArgument      more than one voter would change
  //   FailedPrecondition   a new voter is not a learner that is reachable and has caught up; or, after a
  //                        removal, no majority of the remaining voters would answer (`forced` allows this)
  virtual absl::StatusOr<LogPosition> ProposeConfiguration(const EntryFactory& make,
                                                           const Configuration& next,
                                                           bool forced = false) = 0;

  // Begins a linearizable read. OK: exactly one ReadState later. FailedPrecondition when no leader is known.
  // A retry needs a new id.
  virtual absl::Status ReadIndex(ReadId id) = 0;

  // Hands leadership to `target`, a voter (thesis 3.10). OK: exactly one TransferOutcome, within about one
  // election timeout. Until then proposals are refused.
  virtual absl::Status TransferLeadership(NodeId target) = 0;

  // A node whose disk is full takes no proposals, neither as leader nor from the leader, and campaigns late.
  // Everything else goes on: term, vote, no-ops and configurations fit in the reserve that the driver keeps.
  virtual void SetDiskFull(bool full) = 0;

  // The effects of `token` and of all tokens before it are durable.
  virtual absl::Status Persisted(PersistToken token) = 0;

  // The driver knows that others are in this term. A node in an earlier one enters it.
  virtual absl::Status EnterTerm(Term term) = 0;

  // The leader has told the driver that this entry is committed. Only a follower without locks that holds the entry believes it.
  virtual absl::Status Committed(LogPosition entry) = 0;

  // The state machine has applied everything up to `index`, which must not fall and must not exceed
  // Effects::applicable.
  virtual absl::Status Applied(Index index) = 0;

  // --- outputs ---

  virtual bool HasEffects() const = 0;
  virtual absl::StatusOr<Effects> TakeEffects() = 0;

  // --- what is so now ---

  virtual NodeId id() const = 0;
  virtual Role role() const = 0;
  virtual Term term() const = 0;
  virtual const HardState& hard_state() const = 0;
  // The leader of the current term, if known; this node when it leads.
  virtual std::optional<NodeId> leader() const = 0;
  virtual Index commit() const = 0;
  virtual Index applied() const = 0;
  // Whether entries commit only by commit proofs here. It ends only if the entry that began it is cut before the first lock.
  virtual bool uses_locks() const = 0;
  virtual const Locks& locks() const = 0;
  // The end of the log, and how far it is durable on this node.
  virtual LogPosition last() const = 0;
  virtual Index durable() const = 0;
  // The term of the entry at `index`, durable or not; nullopt past the end.
  virtual std::optional<Term> TermAt(Index index) const = 0;
  // The members in force, and the entry that names them (0: genesis). They are committed once commit() has
  // reached that entry.
  virtual const Configuration& configuration() const = 0;
  virtual Index configuration_index() const = 0;
  // The members that were in force when the log ended at `index`.
  virtual const Configuration& ConfigurationAt(Index index) const = 0;
  // Those before them; genesis when there were no others.
  virtual const Configuration& ConfigurationBefore(Index index) const = 0;
  // Options::standing, except that a recovering node becomes a member once its log is whole again.
  virtual Standing standing() const = 0;
  // While recovering: where its log ended when it last acknowledged anything. Otherwise (0, 0).
  virtual LogPosition promised() const = 0;
  // The committed configuration entry that removed this node, as far as the node knows.
  virtual std::optional<LogPosition> removed() const = 0;
  // Ticks since the election timer was last reset; a leader does not count them.
  virtual uint64_t election_elapsed() const = 0;

  // True when this node leads and has applied the no-op of its term. Its state machine then reflects
  // everything that was ever committed: work that only a leader does starts here, not at the election.
  virtual bool IsReadyLeader() const = 0;

  // Entries first..last for the state machine or for a new node: as many as fit in `max_bytes`, at least one.
  // Requires 1 <= first <= last <= durable().
  virtual absl::StatusOr<std::vector<Entry>> Entries(Index first, Index last, size_t max_bytes) const = 0;

  // How far the leader has brought another node.
  struct PeerProgress {
    NodeId node;
    Index match;             // acknowledged up to here
    Index next;              // the first entry to send next
    bool probing = false;    // the leader is still looking for the place where their logs part
    bool active = false;     // it has answered within the last election timeout
    bool caught_up = false;  // a learner that may be promoted (thesis 4.2.1)
    bool full = false;       // its disk takes no proposals
    bool removed = false;    // it is no member any more, and is sent only what tells it so
  };
  // One for each other node that the leader serves; empty unless this node leads.
  virtual std::vector<PeerProgress> Peers() const = 0;

  // What is held in memory on behalf of others, in bytes: entries, messages not yet taken, waiting callers.
  // The limits in Options bound it (docs/specification/consensus.md).
  virtual size_t MemoryBytes() const = 0;

  // OK, or the final error.
  virtual const absl::Status& failure() const = 0;
};

}  // namespace symbolon::consensus
