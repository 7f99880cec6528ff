// Creation, dispatch of messages, and the hand-over to the driver.

#include "consensus/protocol/protocol.h"

#include <fmt/format.h>

#include <cassert>

#include "base/status_macros.h"
#include "consensus/protocol/message_check.h"

namespace symbolon::consensus {

namespace {

// What a waiting read occupies, about.
constexpr size_t kReadBytes = 64;

// Can one past have left all of this on the disk?
absl::Status CheckStart(const Options& options, const HardState& hard_state, const Log& log) {
  const bool recovering = options.standing == Standing::kRecovering;
  if (recovering && options.promised.term > hard_state.term) {
    return absl::DataLossError(
        fmt::format("the durable mark is of term {}, the stored term is {}: term and vote were lost too, and "
                    "this node must be replaced",
                    options.promised.term, hard_state.term));
  }
  // Entries of a term after the mark's had been cut. With them this node could win an election that
  // it must lose.
  if (recovering && log.last().term > options.promised.term) {
    return absl::DataLossError(
        fmt::format("the log of a recovering node ends in term {}, the durable mark in term {}: entries that "
                    "had been cut are there again",
                    log.last().term, options.promised.term));
  }
  if (log.last().term > hard_state.term) {
    return absl::DataLossError(fmt::format(
        "the stored log ends in term {}, the stored term is {}: term and vote were lost or moved back in "
        "time, and this node can no longer know what it has promised",
        log.last().term, hard_state.term));
  }
  if (const Index committed = std::max(options.applied, options.committed); committed > log.last().index) {
    return absl::DataLossError(
        fmt::format("entries up to {} are committed, but the stored log ends at {}: its end has been lost",
                    committed, log.last().index));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::unique_ptr<Raft>> Raft::Create(Options options, HardState hard_state,
                                                   const LogView* view) {
  if (absl::Status status = options.Validate(); !status.ok()) return Annotate(status, "consensus options");
  ASSIGN_OR_RETURN(Log log,
                   Log::Open(view, options.genesis, options.read_configuration, options.tail_cache_bytes));
  RETURN_IF_ERROR(CheckStart(options, hard_state, log));
  auto protocol = std::make_unique<Protocol>(std::move(options), hard_state, std::move(log));
  RETURN_IF_ERROR(protocol->LoadLocks());
  return protocol;
}

Protocol::Protocol(Options options, HardState hard_state, Log log)
    : options_(std::move(options)),
      hard_state_(hard_state),
      log_(std::move(log)),
      locks_{options_.locks},
      commit_(std::max(options_.applied, options_.committed)),
      applied_(options_.applied),
      standing_(options_.standing),
      promised_(standing_ == Standing::kRecovering ? options_.promised : LogPosition()),
      local_reads_(options_.random()),
      reported_{.commit = applied_, .applicable = applied_} {
  ResetElectionTimer();
  MaybeRecovered();
  NoteOwnRemoval();
}

std::unique_ptr<Raft> Protocol::Clone(const LogView* log) const {
  std::unique_ptr<Protocol> copy(new Protocol(*this));
  copy->log_.ReadFrom(log);
  return copy;
}

absl::Status Protocol::Fail(absl::Status status) {
  if (failure_.ok()) failure_ = std::move(status);
  return failure_;
}

void Protocol::Tick() {
  if (!failure_.ok()) return;
  ++ticks_;
  for (ProposalOutcome& outcome : proposals_.Expire(ticks_)) gathered_.proposals.push_back(outcome);
  local_reads_.Expire(ticks_);
  TickTransfer();
  if (role() == Role::kLeader) {
    TickLeader();
  } else {
    TickElection();
  }
}

absl::Status Protocol::Step(Message message) {
  RETURN_IF_ERROR(failure_);
  if (message.to != id()) {
    return absl::InvalidArgumentError(
        fmt::format("a message for node {} came to node {}: {}", message.to, id(), Describe(message)));
  }
  if (std::holds_alternative<ApplicationMessage>(message.body) ||
      std::holds_alternative<ProofRequest>(message.body)) {
    return absl::OkStatus();
  }
  RETURN_IF_ERROR(CheckMessage(message));
  if (auto* m = std::get_if<AppendRequest>(&message.body)) RETURN_IF_ERROR(log_.CheckReadable(m->entries));
  RETURN_IF_ERROR(CheckIncarnation(message));

  // These decide for themselves whether the sender's term is adopted.
  if (auto* m = std::get_if<ReadRequest>(&message.body))
    return OnReadRequest(message.from, *m), absl::OkStatus();
  if (auto* m = std::get_if<Removed>(&message.body)) return OnRemoved(message.from, *m), absl::OkStatus();
  if (auto* m = std::get_if<ProofNotice>(&message.body)) return TakeProof(m->proof);
  if (auto* m = std::get_if<PreVoteRequest>(&message.body)) {
    return OnPreVoteRequest(message.from, message.term, *m), absl::OkStatus();
  }
  if (auto* m = std::get_if<VoteRequest>(&message.body)) {
    return OnVoteRequest(message.from, message.term, *m), absl::OkStatus();
  }
  if (auto* m = std::get_if<PreVoteReply>(&message.body); m && m->granted) {
    return OnPreVoteReply(message.from, message.term, *m), absl::OkStatus();
  }

  // Raft paper 5.1: a node that meets a larger term adopts it and becomes a follower; a smaller term is out
  // of date. A removed node does not raise the term, unless it leads: then others have elected it
  // (membership.cc).
  if (message.term > term() && !IsOfLeader(message.body) && RemovalOf(message.from)) return absl::OkStatus();
  if (message.term > term()) AdoptTerm(message.term);
  if (message.term < term()) return AnswerOldTerm(message), absl::OkStatus();
  return Dispatch(message);
}

absl::Status Protocol::Dispatch(Message& message) {
  const NodeId from = message.from;
  if (auto* m = std::get_if<AppendRequest>(&message.body)) return OnAppend(from, std::move(*m));
  if (auto* m = std::get_if<AppendReply>(&message.body)) return OnAppendReply(from, *m);
  if (auto* m = std::get_if<Heartbeat>(&message.body)) return OnHeartbeat(from, *m);
  if (auto* m = std::get_if<HeartbeatReply>(&message.body)) return OnHeartbeatReply(from, *m);
  if (auto* m = std::get_if<SignRequest>(&message.body)) return OnSignRequest(from, *m);
  if (auto* m = std::get_if<SignReply>(&message.body)) OnSignReply(from, *m);
  if (auto* m = std::get_if<PreVoteReply>(&message.body)) OnPreVoteReply(from, message.term, *m);
  if (auto* m = std::get_if<VoteReply>(&message.body)) OnVoteReply(from, *m);
  if (auto* m = std::get_if<ReadReply>(&message.body)) OnReadReply(from, *m);
  if (std::holds_alternative<TimeoutNow>(message.body)) OnTimeoutNow(from);
  return absl::OkStatus();
}

// A deposed leader must learn of the newer term: a node whose term is ahead could otherwise neither follow it
// nor replace it. The answer holds the term and nothing else. Should that node lead again in this very term,
// it would take numbers of its earlier leadership (round, prev) for answers to what it asks now.
void Protocol::AnswerOldTerm(const Message& message) {
  if (std::holds_alternative<AppendRequest>(message.body)) Send(message.from, AppendReply{});
  if (std::holds_alternative<Heartbeat>(message.body)) Send(message.from, HeartbeatReply{});
}

void Protocol::Send(NodeId to, Term term, MessageBody body, Needs needs) {
  const bool now = needs == Needs::kNothing || (needs == Needs::kTerm && HardStateIsDurable());
  (now ? gathered_.messages_now : gathered_.messages_after_persist)
      .push_back({id(), to, term, std::move(body), options_.incarnation});
}

void Protocol::AdvanceCommit(Index index) {
  assert(index > commit_ && index <= log_.last().index);
  commit_ = index;
  NoteOwnRemoval();
  if (Leader* leader = AsLeader()) {
    while (!leader->uncommitted.empty() && leader->uncommitted.front().first <= commit_) {
      leader->uncommitted_bytes -= leader->uncommitted.front().second;
      leader->uncommitted.pop_front();
    }
  }
  const LogPosition position{commit_, *log_.TermAt(commit_)};
  for (ProposalOutcome& outcome : proposals_.Resolve(position, [this](Index i) { return log_.TermAt(i); })) {
    gathered_.proposals.push_back(outcome);
  }
}

absl::StatusOr<LogPosition> Protocol::Propose(const EntryFactory& make) {
  RETURN_IF_ERROR(failure_);
  Leader* leader = AsLeader();
  if (leader == nullptr) return NotLeaderError(this->leader());
  if (IsTransferring()) return TransferringError(transfer_->target);
  if (disk_full_) return NoSpaceError();
  // Callers of earlier terms may still wait for their answers. They count as the smallest entries would.
  const size_t waiting = std::max(leader->uncommitted_bytes, proposals_.size() * Entry::kOverhead);
  if (waiting >= options_.max_uncommitted_bytes) return BusyError(waiting, options_.max_uncommitted_bytes);
  // The followers may commit faster than this disk writes.
  if (log_.unpersisted_bytes() >= options_.max_unpersisted_bytes) {
    return BusyError(log_.unpersisted_bytes(), options_.max_unpersisted_bytes);
  }
  RETURN_IF_ERROR(CheckWindow());
  RETURN_IF_ERROR(AppendOwn(EntryKind::kNormal, make));
  proposals_.Add(log_.last(), ticks_ + options_.proposal_timeout_ticks);
  return log_.last();
}

bool Protocol::HasEffects() const {
  if (!failure_.ok()) return true;
  const Leader* leader = std::get_if<Leader>(&role_);
  return (leader && leader->has_news) || hard_state_dirty_ || locks_.is_dirty || log_.HasUnhanded() ||
         !gathered_.messages_now.empty() || !gathered_.messages_after_persist.empty() ||
         !gathered_.proposals.empty() || !gathered_.transfers.empty() || local_reads_.HasEnded(applied_) ||
         commit_ != reported_.commit || applicable() != reported_.applicable ||
         CurrentRole() != reported_.role || (removed_ && removed_ != reported_.removed);
}

absl::StatusOr<Effects> Protocol::TakeEffects() {
  RETURN_IF_ERROR(failure_);
  RETURN_IF_ERROR(TellFollowers());

  const bool lock_has_risen = locks_.is_dirty;
  if (uses_locks() && log_.HasUnhanded()) RaiseEnd();

  Effects effects = std::exchange(gathered_, {});
  const bool hard_state = std::exchange(hard_state_dirty_, false);
  if (hard_state) effects.hard_state = hard_state_;
  // A newer commit proof binds nobody, so it waits for a write that is needed anyway.
  const bool locks = locks_.is_dirty || (uses_locks() && log_.HasUnhanded());
  locks_.is_dirty = false;
  Log::Batch batch = log_.HandOut(hard_state, !effects.messages_after_persist.empty(), ticks_, locks);
  if (locks) effects.locks = locks_;
  if (lock_has_risen) locks_.written_by = batch.token;
  effects.append = std::move(batch.entries);
  effects.token = batch.token;
  if (effects.token == PersistToken()) {
    // All that these messages claim is durable already.
    std::vector<Message> waiting = std::exchange(effects.messages_after_persist, {});
    std::move(waiting.begin(), waiting.end(), std::back_inserter(effects.messages_now));
  }
  effects.commit = reported_.commit = commit_;
  effects.applicable = reported_.applicable = applicable();
  effects.reads = local_reads_.TakeEnded(applied_);
  if (removed_ && removed_ != reported_.removed) effects.removed = reported_.removed = removed_;
  if (CurrentRole() != reported_.role) effects.role_change = reported_.role = CurrentRole();
  return effects;
}

absl::Status Protocol::Persisted(PersistToken token) {
  RETURN_IF_ERROR(failure_);
  if (!log_.Persisted(token)) {
    return absl::InvalidArgumentError(fmt::format("batch {} was never handed out", token));
  }
  if (token >= locks_.written_by) locks_.written_by = PersistToken();
  if (Leader* leader = AsLeader(); leader != nullptr && uses_locks()) leader->has_news = true;  // it can sign
  MaybeRecovered();
  MaybeWin();
  MaybeCommit();
  return absl::OkStatus();
}

absl::Status Protocol::EnterTerm(Term term) {
  RETURN_IF_ERROR(failure_);
  if (term > this->term()) AdoptTerm(term);
  return absl::OkStatus();
}

// By log matching (Raft paper 5.3) all before the entry is the leader's, too.
absl::Status Protocol::Committed(LogPosition entry) {
  RETURN_IF_ERROR(failure_);
  if (role() == Role::kFollower && !uses_locks() && entry.index > commit_ && log_.Holds(entry))
    AdvanceCommit(entry.index);
  return absl::OkStatus();
}

absl::Status Protocol::Applied(Index index) {
  RETURN_IF_ERROR(failure_);
  if (index < applied_ || index > commit_) {
    return absl::InvalidArgumentError(
        fmt::format("applied index {} is not between the last one, {}, and the commit index, {}", index,
                    applied_, commit_));
  }
  applied_ = index;
  return absl::OkStatus();
}

std::optional<NodeId> Protocol::leader() const {
  if (role() == Role::kLeader) return id();
  if (const Follower* follower = std::get_if<Follower>(&role_)) return follower->leader;
  return std::nullopt;
}

bool Protocol::IsReadyLeader() const {
  const Leader* leader = std::get_if<Leader>(&role_);
  return leader != nullptr && applied_ >= leader->term_start;
}

absl::StatusOr<std::vector<Entry>> Protocol::Entries(Index first, Index last, size_t max_bytes) const {
  if (first == Index(0) || first > last || last > log_.durable()) {
    return absl::OutOfRangeError(fmt::format("entries {} to {} were asked for; there are {} durable ones",
                                             first, last, log_.durable()));
  }
  return log_.Read(first, last, max_bytes);
}

std::vector<Raft::PeerProgress> Protocol::Peers() const {
  std::vector<PeerProgress> out;
  if (const Leader* leader = std::get_if<Leader>(&role_)) {
    for (const auto& [node, progress] : leader->progress) {
      out.push_back({.node = node,
                     .match = progress.match(),
                     .next = progress.next(),
                     .probing = progress.state() == Progress::State::kProbe,
                     .active = IsActive(progress),
                     .caught_up = progress.catch_up.IsDone(ticks_, options_.election_ticks),
                     .full = progress.is_full(),
                     .removed = progress.removed_at.has_value()});
    }
  }
  return out;
}

size_t Protocol::MemoryBytes() const {
  size_t bytes = log_.tail_bytes() + proposals_.size() * Entry::kOverhead + local_reads_.size() * kReadBytes;
  for (const auto* messages : {&gathered_.messages_now, &gathered_.messages_after_persist}) {
    for (const Message& message : *messages) bytes += consensus::MemoryBytes(message);
  }
  if (const Leader* leader = std::get_if<Leader>(&role_)) bytes += leader->reads.size() * kReadBytes;
  return bytes;
}

}  // namespace symbolon::consensus
