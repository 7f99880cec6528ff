// A follower's side of AppendEntries: Raft paper 5.3.

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "consensus/errors.h"
#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

// A request of the current term comes from its leader. A candidate that receives one has lost (5.2).
absl::Status Protocol::FollowLeader(NodeId from) {
  const std::optional<NodeId> known = leader();
  if (known && known != from) {
    return absl::InvalidArgumentError(fmt::format(
        "node {} acts as leader of term {}, whose leader is node {}; refused", from, term(), *known));
  }
  if (!known) BecomeFollower(from);
  ResetElectionTimer();
  // A leader still talks to this node. So it was not removed, whatever another node said.
  if (removed_ && !RemovalOf(id())) removed_.reset();
  return absl::OkStatus();
}

// Not in the paper (L22 in tests/hazards.md): the leader says how far this node has acknowledged in this term.
// A shorter log has lost durable entries.
absl::Status Protocol::CheckMatch(Index match) {
  if (standing_ != Standing::kMember || match <= log_.last().index) return absl::OkStatus();
  const std::string what = fmt::format(
      "this node acknowledged entries up to {} in term {}, but its log ends at {}: durable data was lost",
      match, term(), log_.last().index);
  return uses_locks() ? WithReason(absl::InvalidArgumentError("the leader says that " + what), kEntriesLost)
                      : Fail(WithReason(absl::DataLossError(what), kEntriesLost));
}

absl::Status Protocol::OnAppend(NodeId from, AppendRequest request) {
  RETURN_IF_ERROR(FollowLeader(from));
  RETURN_IF_ERROR(CheckMatch(request.match));
  if (AskedToBeginAgain(from, request.match, request.round)) return absl::OkStatus();
  if (uses_locks()) return OnAppendWithLocks(from, std::move(request));
  if (!log_.Holds(request.prev)) {
    if (request.prev.index <= commit_) {
      return Fail(absl::DataLossError(fmt::format(
          "the leader of term {}, node {}, has term {} at the committed entry {}, this node has term {}: one "
          "of the two logs is damaged",
          term(), from, request.prev.term, request.prev.index, *log_.TermAt(request.prev.index))));
    }
    Send(from,
         AppendReply{.prev = request.prev.index, .hint = log_.HintFor(request.prev), .round = request.round});
    return absl::OkStatus();
  }
  return TakeEntries(from, std::move(request));
}

// The log holds request.prev.
absl::Status Protocol::TakeEntries(NodeId from, AppendRequest request) {
  RETURN_IF_ERROR(log_.CheckChanges(request.prev.index, request.entries));
  // Only what this request has proved equal is acknowledged and may commit. The log may go on after it with
  // entries that the leader does not have.
  const Index end = request.prev.index + request.entries.size();
  ASSIGN_OR_RETURN(const Index proved, AcceptEntries(request.prev, std::move(request.entries)));
  if (const Index commit = std::min(request.commit, proved); commit > commit_ && !uses_locks())
    AdvanceCommit(commit);
  Follower& follower = std::get<Follower>(role_);
  follower.proved = std::max(follower.proved, proved);
  // Without room for the rest, the answer waits until the writes under way have made room.
  const bool partial = proved < end;
  Send(from,
       AppendReply{
           .accepted = true, .last = proved, .partial = partial, .round = request.round, .full = disk_full_},
       proved <= log_.durable() && !partial ? Needs::kTerm : Needs::kEverything);
  if (uses_locks()) AnswerLeader(/*again=*/false);
  return absl::OkStatus();
}

// How many of `entries`, counted from the first, are in this log already.
absl::StatusOr<size_t> Protocol::CountKnown(const std::vector<Entry>& entries) const {
  size_t known = 0;
  for (; known < entries.size() && log_.Holds(entries[known].position()); ++known) {
    const Entry* mine = log_.InTail(entries[known].index);
    if (mine && (mine->kind != entries[known].kind || *mine->data != *entries[known].data)) {
      return absl::InvalidArgumentError(fmt::format(
          "the leader of term {} sent other bytes for entry {} of term {} than this node has; refused",
          term(), mine->index, mine->term));
    }
  }
  return known;
}

// Raft paper figure 2, AppendEntries 3 and 4. Keeps the entries that agree, cuts the log at the first entry
// whose term differs (never at or below the commit index), and appends what is new as far as there is room.
// Returns the last index up to which this log is now known to equal the leader's.
absl::StatusOr<Index> Protocol::AcceptEntries(LogPosition prev, std::vector<Entry> entries) {
  // With locks the caller has compared roots, and left out what is known.
  ASSIGN_OR_RETURN(const size_t known, uses_locks() ? absl::StatusOr<size_t>(0) : CountKnown(entries));
  for (size_t i = known; i < entries.size(); ++i) {
    const Index index = entries[i].index;
    const size_t held = log_.unpersisted_bytes();
    if (held > 0 && held + entries[i].bytes() > options_.max_unpersisted_bytes) return Before(index);
    // A full disk keeps its reserve for no-ops and configurations.
    if (disk_full_ && entries[i].kind == EntryKind::kNormal) return Before(index);
    if (uses_locks() && !HasRoomFor(entries[i])) return Before(index);
    if (index <= log_.last().index) {
      if (index <= commit_) {
        return Fail(absl::DataLossError(
            fmt::format("the leader of term {} replaces the committed entry {}: it has term "
                        "{}, this node has term {}; one of the two logs is damaged",
                        term(), index, entries[i].term, *log_.TermAt(index))));
      }
      log_.TruncateFrom(index);
    }
    RETURN_IF_ERROR(Append(std::move(entries[i])));
  }
  return prev.index + entries.size();
}

// Raft paper 5.2. A heartbeat does not check whether the logs match, so it commits at most what this node has
// acknowledged to the leader.
absl::Status Protocol::OnHeartbeat(NodeId from, const Heartbeat& heartbeat) {
  RETURN_IF_ERROR(FollowLeader(from));
  RETURN_IF_ERROR(CheckMatch(heartbeat.match));
  if (AskedToBeginAgain(from, heartbeat.match, heartbeat.round)) return absl::OkStatus();
  // Nobody holds a recovering node's `match` against the end of its log.
  const Index commit = std::min({heartbeat.commit, heartbeat.match, log_.last().index});
  if (commit > commit_ && !uses_locks()) AdvanceCommit(commit);
  Send(from, HeartbeatReply{heartbeat.round});
  return absl::OkStatus();
}

}  // namespace symbolon::consensus
