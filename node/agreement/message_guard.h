#pragma once
// Refuses what no honest node sends, before Raft sees it. Raft believes its members: one of them that lies
// could otherwise end the ledger, a process, or all elections. To Raft a refused message is a lost one.

#include <absl/status/statusor.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>

#include "consensus/raft.h"
#include "node/proposing/log_tail.h"

namespace symbolon::node {

// Belongs to the event loop.
class MessageGuard {
 public:
  struct Options {
    uint64_t election_ticks = 10;
    // Whether the decisions that this node has applied or was shown say that it was removed.
    std::function<bool()> was_removed;
  };

  explicit MessageGuard(Options options) : options_(std::move(options)) {}

  // L11: a number that falls is an old message, or two processes run on copies of one disk. But whoever has stolen a node's
  // key can name a huge number once; the node must be heard again when the thief is silent. May change the number, so
  // that for Raft it never falls.
  absl::Status CheckLife(consensus::Message& message);

  // After CheckLife. OK: Raft may have the message; of an append, so many of its entries: all or none. InvalidArgument: refused, with the reason. FailedPrecondition: only newer
  // decisions could show that it is true.
  // A leader that sends a false entry or contradicts what is committed is distrusted.
  absl::StatusOr<size_t> Admit(const consensus::Raft& raft, const LogTail& tail,
                               const consensus::Message& message);

  // In election timeouts: enough for the others to elect another leader.
  static constexpr uint64_t kDistrustFor = 4;
  // For so many election timeouts the node is neither followed nor voted for, so that there can be another leader.
  void Distrust(consensus::NodeId node, uint64_t election_timeouts = kDistrustFor);
  bool IsDistrusted(consensus::NodeId node) const;

  // Whether a message of this node has come within the last two election timeouts.
  bool WasHeardLately(consensus::NodeId node) const {
    const auto life = lives_.find(node);
    return life != lives_.end() && ticks_ - life->second.heard <= 2 * options_.election_ticks;
  }
  void Tick() { ++ticks_; }

 private:
  struct Life {
    uint64_t claimed = 0;   // the incarnation that the node names
    uint64_t believed = 0;  // the last one that was heard for long
    uint64_t shift = 0;     // what Raft is told more than that, so that for Raft it never falls
    uint64_t since = 0;     // tick of the first message of `claimed`
    uint64_t heard = 0;     // tick of the last one
  };

  absl::StatusOr<size_t> CheckAppend(const consensus::Raft& raft, const LogTail& tail, consensus::Term term,
                                     const consensus::AppendRequest& append) const;

  const Options options_;
  uint64_t ticks_ = 0;
  bool has_followed_ = false;  // a leader, in this process
  std::map<consensus::NodeId, Life> lives_;
  std::map<consensus::NodeId, uint64_t> distrusted_until_;  // this tick
};

}  // namespace symbolon::node
