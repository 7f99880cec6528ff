// Elections: Raft paper 5.2 and 5.4.1; thesis 6.2 (stickiness, check-quorum), 9.6 (pre-vote).

#include <cassert>

#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

// Raft paper 5.2: timeouts are random, so that split votes are rare and soon resolved.
void Protocol::ResetElectionTimer() {
  election_elapsed_ = 0;
  election_timeout_ = options_.election_ticks + options_.random() % options_.election_ticks + ElectionDelay();
}

// Not in the paper: election priority. A node that should lead only as a last resort waits longer, so that
// the others campaign first. Its timer still ends, so it will lead when no other node can.
uint64_t Protocol::ElectionDelay() const {
  return options_.election_delay_ticks + (disk_full_ ? 2 * options_.election_ticks : 0);
}

// A node may campaign if it is a voter in the newest configuration or in the newest committed one: the only
// node with the whole log may be one that an uncommitted entry removes (thesis 4.2.2). It may not campaign
// after it was told of its removal, nor while it has lost entries or promises (recovery.cc).
bool Protocol::MayCampaign() const {
  // A liar can feign the notice, and this node's lock may be the only one that the others follow.
  if ((removed_ && !uses_locks()) || standing_ != Standing::kMember) return false;
  if (!Holds(locks_.lock)) return false;  // rule 8
  return configuration().IsVoter(id()) || configurations().At(commit_).IsVoter(id());
}

// Thesis 4.2.3, 6.2: a server that hears from a leader takes part in no election against it.
bool Protocol::HearsLeader() const {
  if (role() == Role::kLeader) return true;  // one that nobody follows steps down by itself (TickLeader)
  return leader().has_value() && election_elapsed_ < options_.election_ticks;
}

void Protocol::TickElection() {
  if (++election_elapsed_ < election_timeout_) return;
  if (MayCampaign()) {
    StartPreVote();
  } else {
    ResetElectionTimer();
    BecomeFollower(std::nullopt);  // the known leader is silent: send it no more reads
  }
}

// Raft paper 5.1. Learning a term does not reset the election timer; granting a vote does.
void Protocol::AdoptTerm(Term term) {
  assert(term > hard_state_.term);
  hard_state_ = {term, std::nullopt};
  hard_state_dirty_ = true;
  // Messages of the old term that still wait for a write are withdrawn. They would leave after the new term
  // is durable, and entries that they acknowledge may have been cut by then.
  gathered_.messages_after_persist.clear();
  BecomeFollower(std::nullopt);
}

// Raft paper 5.1, 5.2. Whatever the role was, the term, the vote and the log stay as they are.
void Protocol::BecomeFollower(std::optional<NodeId> leader) {
  if (role() == Role::kLeader) LeaveLeadership();
  WithdrawVoteRequests();
  if (this->leader() != leader) local_reads_.FailUnconfirmed();
  role_ = Follower{leader, Index()};
  if (leader) NoteLeaderForTransfer(*leader);
}

void Protocol::LeaveLeadership() {
  for (const RegisteredRead& read : AsLeader()->reads.TakeAll()) AnswerRead(read, false);
  local_reads_.FailUnconfirmed();
  proposals_.ShortenDeadlines(ticks_ + 2 * options_.election_ticks);
  if (transfer_ && !transfer_->told) EndTransfer(false);
  ResetElectionTimer();
}

// Vote requests that have not been sent when a candidacy ends: they describe a log that may change now, and
// nobody would count the answers.
void Protocol::WithdrawVoteRequests() {
  std::erase_if(gathered_.messages_after_persist,
                [](const Message& m) { return std::holds_alternative<VoteRequest>(m.body); });
}

// To every voter except this node.
void Protocol::ToEachOtherVoter(Term term, const MessageBody& body) {
  for (NodeId voter : Counted().voters()) {
    if (voter != id()) Send(voter, term, body, Needs::kTerm);
  }
}

// Thesis 9.6: before a node begins a new term it asks whether it could win, so that a node that cannot
// win disturbs nobody. It forgets the leader: if it still counted the leader as alive, it would refuse
// other pre-candidates.
void Protocol::StartPreVote() {
  local_reads_.FailUnconfirmed();
  ResetElectionTimer();
  PreCandidate candidate;
  candidate.votes.Record(id(), true);
  const bool won = candidate.votes.Won(Counted());
  role_ = std::move(candidate);
  if (won) return StartElection(false);
  ToEachOtherVoter(Next(term()), PreVoteRequest{log_.last(), locks_.lock.in_log()});
}

// Raft paper 5.2: the candidate begins a term, votes for itself and asks the others. Its own vote is a
// promise like any other: it is persisted before anybody is asked, and before it counts.
void Protocol::StartElection(bool transfer) {
  local_reads_.FailUnconfirmed();
  ResetElectionTimer();
  hard_state_ = {Next(term()), id()};
  hard_state_dirty_ = true;
  gathered_.messages_after_persist.clear();
  role_ = Candidate();
  ToEachOtherVoter(term(), VoteRequest{log_.last(), transfer, locks_.lock.in_log()});
}

// Raft paper 5.2. The candidate's own vote counts once it is durable (figure 2, persistent state).
void Protocol::MaybeWin() {
  Candidate* candidate = std::get_if<Candidate>(&role_);
  if (candidate == nullptr || !HardStateIsDurable()) return;
  candidate->votes.Record(id(), true);
  if (candidate->votes.Won(Counted())) BecomeLeader();
}

// Raft paper 5.2, and thesis 6.4: the first entry of a term is a no-op. Inherited entries commit with it.
void Protocol::BecomeLeader() {
  Leader leader;
  leader.term_start = Next(log_.last().index);
  leader.since = ticks_;
  role_ = std::move(leader);
  ServeMembers(Next(log_.last().index));
  NoteLeaderForTransfer(id());
  if (absl::Status status = AppendOwn(EntryKind::kNoOp, options_.no_op); !status.ok()) failure_ = status;
}

// Thesis 9.6. Answering changes nothing here: neither the term, nor the vote, nor the timer.
void Protocol::OnPreVoteRequest(NodeId from, Term proposed, const PreVoteRequest& request) {
  if (DismissedAsRemoved(from)) return ShowProof(from);
  const bool sticky = HearsLeader() && leader() != from;
  const bool can_grant = MayElect(request.last, request.lock);
  if (!sticky && proposed > term() && can_grant) {
    Send(from, proposed, PreVoteReply{true}, Needs::kTerm);
  } else {
    Send(from, PreVoteReply{false});
  }
  ShowProof(from);  // last: it must not take the answer's place in a full inbox
}

void Protocol::OnPreVoteReply(NodeId from, Term term, const PreVoteReply& reply) {
  PreCandidate* candidate = std::get_if<PreCandidate>(&role_);
  if (candidate == nullptr) return;
  if (reply.granted && term != Next(this->term())) return;  // answers another question
  candidate->votes.Record(from, reply.granted);
  if (candidate->votes.Won(Counted())) StartElection(false);
}

void Protocol::OnVoteRequest(NodeId from, Term term, const VoteRequest& request) {
  if (DismissedAsRemoved(from)) return;
  // Thesis 4.2.3: while a leader is heard, a request neither gets the vote nor raises the term, unless the
  // leader itself sent it or caused it.
  if (!request.transfer && HearsLeader() && leader() != from) return Send(from, VoteReply{false});
  if (term > this->term()) AdoptTerm(term);
  const bool free = hard_state_.vote == from || (!hard_state_.vote && !leader());
  const bool can_grant = MayElect(request.last, request.lock);
  if (term < this->term() || !free || !can_grant) return Send(from, VoteReply{false});
  // Asked again, it only answers again. Otherwise a candidate that never leads could keep this node from standing itself.
  if (hard_state_.vote != from) {
    hard_state_.vote = from;
    hard_state_dirty_ = true;
    if (role() != Role::kFollower)
      BecomeFollower(std::nullopt);  // a pre-candidate that gives its vote stops asking
    ResetElectionTimer();
  }
  Send(from, VoteReply{true});
}

void Protocol::OnVoteReply(NodeId from, const VoteReply& reply) {
  Candidate* candidate = std::get_if<Candidate>(&role_);
  if (candidate == nullptr) return;
  candidate->votes.Record(from, reply.granted);
  MaybeWin();
}

}  // namespace symbolon::consensus
