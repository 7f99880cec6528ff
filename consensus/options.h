#pragma once

#include <absl/status/status.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <ostream>
#include <string_view>

#include "consensus/configuration.h"
#include "consensus/entry.h"
#include "consensus/locks/certificate.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// What this node's word is worth after what its storage found at start (docs/specification/consensus.md, recovery).
enum class Standing {
  kMember,      // the disk holds everything that the node promised
  kRecovering,  // term and vote are whole, the end of the log is lost; Options::promised says where it was
};
std::string_view StandingName(Standing standing);
std::ostream& operator<<(std::ostream& out, Standing standing);

// What Raft::Create is told. Times are in ticks, sizes in bytes.
struct Options {
  NodeId id;              // this node; not 0
  Configuration genesis;  // the members in force before the first entry

  // Reads configuration entries. Without it they are refused, as is one that it cannot read.
  ConfigurationReader read_configuration;

  Standing standing = Standing::kMember;
  // Of a recovering node: its durable mark, the end of its log when it last acknowledged anything. Keep the
  // mark, and do not lower it to the shorter log, until Raft::standing() is kMember again.
  LogPosition promised;

  // Larger than at every earlier start of this node, and made durable before the start; 0 if not known. Peers
  // refuse messages whose number falls: they are old, or two processes run on copies of one disk.
  uint64_t incarnation = 0;

  // Up to here the state machine had durably applied the log when the process started. These
  // entries are committed.
  Index applied;
  // Up to here the node knew that the log is committed when it last wrote. Nobody else may know it any more: a leader
  // counts votes for entries of its own term only. 0 or below `applied`: it knows no more than that.
  Index committed;

  // Whether a leader sends a message only to say that more is committed. Otherwise followers hear of it with the next heartbeat or
  // entry, unless the driver tells them sooner (Raft::Committed).
  bool announces_commit = true;

  // Required where voters may lie.
  Certifying certifying;
  // As the process found them.
  Locks locks;
  // The network withstands liars, though the log may not say so yet. So this node believes only commit proofs.
  bool needs_proofs = false;

  // Makes the no-op with which each leader's term begins. Required; pure.
  EntryFactory no_op;

  // A source of random numbers, for election timeouts and the numbers of reads. Required. If it is
  // deterministic, so is Raft. Two processes of one node must not get the same sequence.
  std::function<uint64_t()> random;

  // A follower that hears no leader for election_ticks to 2 * election_ticks - 1 ticks asks for votes.
  uint64_t election_ticks = 10;
  // Extra ticks before this node campaigns. Give a larger value to nodes that should lead only as
  // a last resort.
  uint64_t election_delay_ticks = 0;
  // A leader sends heartbeats this often. At least 1, and below election_ticks.
  uint64_t heartbeat_ticks = 1;

  size_t max_append_bytes = size_t{1} << 20;    // entries of one message (a single entry may exceed it)
  size_t max_inflight_bytes = size_t{8} << 20;  // sent to one follower and not yet acknowledged
  size_t max_inflight_messages = 64;            // the same, in messages
  // Old entries that a learner is sent per tick, so that one that catches up does not slow the voters. New
  // entries do not count. 0: no limit.
  size_t learner_bytes_per_tick = 0;
  size_t max_uncommitted_bytes = size_t{64} << 20;  // proposals of a leader that are not yet committed
  size_t max_unpersisted_bytes = size_t{64} << 20;  // entries that a node has accepted and not yet persisted
  size_t window_bytes = size_t{32} << 20;     // of a log beyond its commit proof; a leader fills half of it
  size_t tail_cache_bytes = size_t{4} << 20;  // persisted entries kept in memory for slow followers
  size_t max_pending_reads = 16384;           // at a leader, its own and those of other nodes together

  // If nothing is decided by then, a read fails, and a proposal is answered as unknown.
  uint64_t read_timeout_ticks = 50;
  uint64_t proposal_timeout_ticks = 100;

  // Says which field is missing or contradicts another.
  absl::Status Validate() const;
};

}  // namespace symbolon::consensus
