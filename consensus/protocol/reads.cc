// Linearizable reads by ReadIndex: thesis 6.4. There are no leases, so reads depend on no clock.

#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

absl::Status Protocol::ReadIndex(ReadId id) {
  if (!failure_.ok()) return failure_;
  if (local_reads_.IsPending(id))
    return absl::AlreadyExistsError("this read id is still waiting; take a new one");
  if (local_reads_.size() >= options_.max_pending_reads) {
    return BusyError(local_reads_.size(), options_.max_pending_reads);
  }
  const std::optional<NodeId> leader = this->leader();
  if (!leader) return NotLeaderError(std::nullopt);
  const uint64_t wire_id = local_reads_.Add(id, ticks_ + options_.read_timeout_ticks);
  if (*leader == this->id()) {
    RegisterRead(*leader, wire_id);
  } else {
    // Without a term: a follower that asks must not depose the leader that it asks.
    Send(*leader, Term(0), ReadRequest{wire_id}, Needs::kNothing);
  }
  return absl::OkStatus();
}

// Thesis 6.4, steps 1 and 2: the read index is the present commit index. A leader that has committed nothing
// in its own term does not know what is committed, so the read waits for that.
void Protocol::RegisterRead(NodeId origin, uint64_t id) {
  Leader& leader = *AsLeader();
  const bool knows_commit = commit_ >= leader.term_start;
  const RegisteredRead read{origin, id, knows_commit ? commit_ : Index()};
  if (leader.reads.size() >= options_.max_pending_reads) return AnswerRead(read, false);
  leader.reads.Register(read);
  leader.has_news = true;
}

// Step 3: one round of heartbeats confirms all reads that have gathered.
void Protocol::BeginReadRound() {
  Leader& leader = *AsLeader();
  if (commit_ < leader.term_start || !leader.reads.Begin(commit_)) return;
  SendHeartbeats();
  ConfirmReads();  // a single voter is its own majority
}

void Protocol::ConfirmReads() {
  Leader& leader = *AsLeader();
  const std::vector<RegisteredRead> confirmed =
      leader.reads.TakeConfirmed(configuration(), [&](NodeId node, uint64_t round) {
        return node == id() || leader.progress.at(node).confirmed_round >= round;
      });
  for (const RegisteredRead& read : confirmed) AnswerRead(read, true);
  if (!confirmed.empty()) leader.has_news = true;  // the next round may begin
}

void Protocol::AnswerRead(const RegisteredRead& read, bool confirmed) {
  if (read.origin != id()) {
    Send(read.origin, ReadReply{read.id, confirmed, confirmed ? read.index : Index()});
  } else if (confirmed) {
    local_reads_.Confirm(read.id, read.index);
  } else {
    local_reads_.Fail(read.id);
  }
}

void Protocol::OnReadRequest(NodeId from, const ReadRequest& request) {
  if (role() == Role::kLeader && IsMember(from)) return RegisterRead(from, request.id);
  Send(from, ReadReply{request.id, false, Index()});
}

// The index was not checked against this log, so it serves the read and must not move the commit index. Only
// the leader that was asked may answer; reads that an earlier leader was asked for have failed already.
void Protocol::OnReadReply(NodeId from, const ReadReply& reply) {
  if (from != leader()) return;
  if (reply.confirmed) {
    local_reads_.Confirm(reply.id, reply.index);
  } else {
    local_reads_.Fail(reply.id);
  }
}

}  // namespace symbolon::consensus
