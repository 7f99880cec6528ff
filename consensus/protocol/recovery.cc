// A node that found less on its disk at start than it had promised (docs/specification/consensus.md).

#include <fmt/format.h>

#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

// The position with which this node compares a candidate's log before it votes.
//
// A recovering node has lost the end of its log. Its durable mark still says where the log ended when the
// node last acknowledged anything. A vote depends on nothing but the last term and index of the voter's log
// (Raft paper 5.4.1). So a voter that compares with the mark refuses every candidate that it would have
// refused with its whole log, and the proof of leader completeness (5.4.3) holds without change. While a
// leader fills the log again, its end may pass the mark; then the end of the log counts, as on any node.
//
// The node is an ordinary member again once its durable log is at least as up-to-date as the mark:
// - If both end in the same term, the log holds the mark's entry, because one leader made all entries
//   of that term.
// - If the log ends in a later term t: everything that was committed with this node's help was committed in
//   the mark's term or earlier, because leaders count only copies of entries of their own term (5.4.2) and
//   this node had no later ones. So the leader of t had all of it before its own entries (5.4.3), and so has
//   every log with an entry of t.
LogPosition Protocol::PromisedLast() const {
  return IsUpToDate(log_.last(), promised_) ? log_.last() : promised_;
}

void Protocol::MaybeRecovered() {
  if (standing_ != Standing::kRecovering) return;
  const LogPosition durable{log_.durable(), *log_.TermAt(log_.durable())};
  if (!IsUpToDate(durable, promised_)) return;
  standing_ = Standing::kMember;
  promised_ = {};
}

// After a loss the leader may remember acknowledgements of an earlier life, whose entries are not here any
// more. So this node asks the leader to begin again, until this process has seen for itself that the two logs
// agree up to `match`. True when it has asked: the request is then answered.
bool Protocol::AskedToBeginAgain(NodeId leader, Index match, uint64_t round) {
  if (standing_ == Standing::kMember || match <= std::get<Follower>(role_).proved) return false;
  // The node had acknowledged more than the mark says. The entry at `match` has this term or an earlier one. With locks
  // the mark is enough, and a liar could keep this node from campaigning for ever.
  if (standing_ == Standing::kRecovering && !uses_locks() &&
      match > std::max(log_.last().index, promised_.index)) {
    promised_ = {match, term()};
  }
  Send(leader,
       AppendReply{.prev = log_.last().index, .hint = log_.last(), .round = round, .recovering = true});
  return true;
}

// L11 in tests/hazards.md: a number that falls is that of an old message, or of a second copy of the disk.
absl::Status Protocol::CheckIncarnation(const Message& message) {
  uint64_t& known = incarnations_[message.from];
  if (message.incarnation < known) {
    return absl::InvalidArgumentError(fmt::format(
        "node {} sent a message of its incarnation {} after one of incarnation {}; refused. If this goes on, "
        "a backup of it was started, or two processes run on copies of one disk: stop both, and replace the "
        "node "
        "under a new identity: {}",
        message.from, message.incarnation, known, Describe(message)));
  }
  known = message.incarnation;
  return absl::OkStatus();
}

}  // namespace symbolon::consensus
