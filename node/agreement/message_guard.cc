#include "node/agreement/message_guard.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "consensus/errors.h"

namespace symbolon::node {
namespace {

using consensus::AppendRequest;
using consensus::Heartbeat;
using consensus::Index;
using consensus::LogPosition;
using consensus::Message;
using consensus::NodeId;
using consensus::Raft;

// In election timeouts. An incarnation that was heard for so long is believed. Where one was not, and has been
// silent for so long, the number before it counts again: all mail of a process that has ended is read by then.
constexpr uint64_t kBelieveAfter = 10;

// The number counts the writes of a file: no node comes so far.
constexpr uint64_t kMostIncarnations = uint64_t{1} << 62;

// Entries of the present leader that are not final: one that commits nothing could fill memory and disk. An honest one has far
// fewer, unless no majority answers it; and then more of them would help nobody.
constexpr size_t kMostOfTerm = 100'000;

// The leader's word on how far this node's log agrees with its own. 0 for other messages.
Index MatchOf(const Message& message) {
  if (const auto* heartbeat = std::get_if<Heartbeat>(&message.body)) return heartbeat->match;
  if (const auto* append = std::get_if<AppendRequest>(&message.body)) return append->match;
  return Index();
}

// What this process has acknowledged is in its log.
absl::Status CheckMatch(const Raft& raft, Index match) {
  if (raft.standing() != consensus::Standing::kMember || match <= raft.last().index) return absl::OkStatus();
  return WithReason(absl::InvalidArgumentError(fmt::format(
                        "it says that this node has acknowledged entry {}, but the log ends at {}", match,
                        raft.last().index)),
                    consensus::kEntriesLost);
}

absl::Status CheckCommitted(const Raft& raft, LogPosition position) {
  if (position.index > raft.commit() || raft.TermAt(position.index) == position.term) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format(
      "it names term {} for the committed entry {}, which is of term {} here: one of the two logs "
      "is damaged, or there are two histories",
      position.term, position.index, *raft.TermAt(position.index)));
}

}  // namespace

absl::Status MessageGuard::CheckLife(Message& message) {
  const auto [found, first] = lives_.try_emplace(message.from);
  Life& life = found->second;
  const uint64_t patience = kBelieveAfter * options_.election_ticks;
  const bool before_counts = ticks_ - life.heard >= patience && message.incarnation >= life.believed;
  if (message.incarnation > kMostIncarnations) {
    return absl::InvalidArgumentError("no node was ever started so often as it says");
  }
  if (!first && message.incarnation < life.claimed && !before_counts) {
    return WithReason(
        absl::InvalidArgumentError(fmt::format(
            "it is of incarnation {} of its node, after one of incarnation {}. If this goes on, two "
            "processes run on copies of one disk, or somebody else has the node's key: replace the node "
            "under a new identity",
            message.incarnation, life.claimed)),
        consensus::kOldIncarnation);
  }
  if (first || message.incarnation != life.claimed) life.since = ticks_;
  if (message.incarnation < life.claimed) life.shift += life.claimed - message.incarnation + 1;
  if (ticks_ - life.since >= patience) life.believed = message.incarnation;
  life.claimed = message.incarnation;
  life.heard = ticks_;
  message.incarnation += life.shift;
  return absl::OkStatus();
}

absl::StatusOr<size_t> MessageGuard::CheckAppend(const Raft& raft, const LogTail& tail, consensus::Term term,
                                                 const AppendRequest& append) const {
  RETURN_IF_ERROR(CheckCommitted(raft, append.prev));
  for (const consensus::Entry& entry : append.entries) {
    if (entry.index > raft.commit()) break;
    RETURN_IF_ERROR(CheckCommitted(raft, entry.position()));
  }
  // The entries are judged on the leader's branch, and Raft would put them after the committed ones.
  const auto parting = tail.FindParting(append);
  // Without locks Raft takes two entries of one index and term for the same.
  if (parting && (parting->at <= raft.commit() || (!parting->by_term && !raft.uses_locks()))) {
    if (raft.TermAt(parting->at) == term) return consensus::TwoLogsError(parting->at);
    return absl::InvalidArgumentError(fmt::format(
        "it has another log up to entry {}, which this node cannot replace: a leader has lied", parting->at));
  }
  RETURN_IF_ERROR(tail.CheckFollows(append));
  return tail.CountOf(raft.term()) > kMostOfTerm ? 0 : append.entries.size();
}

absl::StatusOr<size_t> MessageGuard::Admit(const Raft& raft, const LogTail& tail, const Message& message) {
  if (const auto* removed = std::get_if<consensus::Removed>(&message.body)) {
    // The entry itself may be in the log, or the decisions are known.
    const LogPosition by = removed->position;
    const bool is_here =
        raft.TermAt(by.index) == by.term && !raft.ConfigurationAt(by.index).IsMember(raft.id());
    if (is_here) return 0;
    if (options_.was_removed()) return 0;
    return absl::FailedPreconditionError(
        "it says that this node was removed, and no decision known here does");
  }
  const auto* append = std::get_if<AppendRequest>(&message.body);
  const bool campaigns = std::holds_alternative<consensus::PreVoteRequest>(message.body) ||
                         std::holds_alternative<consensus::VoteRequest>(message.body);
  const bool leads = consensus::IsOfLeader(message.body);
  if ((leads || campaigns) && IsDistrusted(message.from)) {
    return absl::InvalidArgumentError(
        "its node is no leader for this one now, because of what it sent before");
  }
  // Raft itself answers a leader of an earlier term, and refuses a second one in this term.
  if (!leads || message.term < raft.term()) return append != nullptr ? append->entries.size() : 0;
  // The first leader of this process may remember an earlier one. What that acknowledged must be here: where a
  // disk was emptied or set back under an old name, Raft ends the node.
  absl::Status status = has_followed_ ? CheckMatch(raft, MatchOf(message)) : absl::OkStatus();
  has_followed_ = true;
  absl::StatusOr<size_t> admitted = size_t{0};
  if (status.ok() && append != nullptr) {
    admitted = CheckAppend(raft, tail, message.term, *append);
    status = admitted.status();
  }
  if (status.ok()) return admitted;
  Distrust(message.from);
  return status;
}

bool MessageGuard::IsDistrusted(NodeId node) const {
  const auto until = distrusted_until_.find(node);
  return until != distrusted_until_.end() && ticks_ < until->second;
}

void MessageGuard::Distrust(NodeId node, uint64_t election_timeouts) {
  uint64_t& until = distrusted_until_[node];
  until = std::max(until, ticks_ + election_timeouts * options_.election_ticks);
}

}  // namespace symbolon::node
