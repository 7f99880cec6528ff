// The leader's side of AppendEntries: Raft paper 5.3, 5.4.2; thesis 6.2 (check-quorum), 10.2 (batching,
// pipelining, writing to the leader's disk in parallel).

#include <fmt/format.h>

#include <algorithm>
#include <cassert>

#include "base/status_macros.h"
#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {
namespace {

// A probe is sent again until it is answered. Large ones would pile up on a slow link.
constexpr size_t kMaxProbeBytes = size_t{64} << 10;

}  // namespace

absl::Status Protocol::AppendOwn(EntryKind kind, const EntryFactory& make) {
  Entry entry{Next(log_.last().index), term(), kind, make(Next(log_.last().index), term())};
  if (entry.data == nullptr) {
    return absl::InternalError(
        fmt::format("no bytes were made for entry {} of term {}", entry.index, entry.term));
  }
  Leader& leader = *AsLeader();
  leader.uncommitted.emplace_back(entry.index, entry.bytes());
  leader.uncommitted_bytes += entry.bytes();
  leader.has_news = true;
  for (auto& [node, progress] : leader.progress) {
    progress.catch_up.Appended(entry.index, ticks_);
    if (IsPaced(node)) progress.pace.Appended(entry.bytes());
  }
  return Append(std::move(entry));
}

void Protocol::TickLeader() {
  Leader& leader = *AsLeader();
  // Not in the paper (LV-12 in tests/hazards.md): a leader whose disk hangs cannot commit, but its heartbeats
  // would keep the others from electing a better one. So it steps down.
  if (!log_.writes().empty() && ticks_ - log_.writes().oldest_tick() >= options_.election_ticks) {
    return BecomeFollower(std::nullopt);
  }
  // Thesis 6.2: a leader steps down when no majority has answered it for an election timeout.
  const bool followed = MajorityHolds(configuration(), [&](NodeId node) {
    if (node == id()) return true;
    return ticks_ - leader.progress.at(node).heard.value_or(leader.since) < options_.election_ticks;
  });
  if (!followed) return BecomeFollower(std::nullopt);
  if (IsOutranked()) return BecomeFollower(std::nullopt);
  DismissRemoved();
  for (auto& [node, progress] : leader.progress) {
    if (!IsPaced(node)) continue;
    progress.pace.Tick(options_.learner_bytes_per_tick);
    leader.has_news = leader.has_news || progress.next() <= log_.last().index;
  }
  if (++leader.ticks_since_heartbeat >= options_.heartbeat_ticks) {
    leader.ticks_since_heartbeat = 0;
    for (auto& [node, progress] : leader.progress) progress.HeartbeatTick();
    const bool asks_all = ticks_ % options_.election_ticks < options_.heartbeat_ticks;
    for (const auto& [node, progress] : leader.progress) {
      if (asks_all || !IsFarBehind(progress)) AskToSign(node, progress, /*again=*/true);
    }
    SendHeartbeats();
  }
}

// Thesis 4.2.1: no commit waits for a learner, so the leader need not send it everything at once (LV-21).
bool Protocol::IsPaced(NodeId node) const {
  return options_.learner_bytes_per_tick != 0 && configuration().IsLearner(node);
}

// Such a follower can sign nothing, and requests for signatures would take the room of its entries on a slow link.
bool Protocol::IsFarBehind(const Progress& progress) const {
  return progress.state() == Progress::State::kReplicate && progress.match() < Proved() &&
         !progress.MaySend(options_.max_inflight_bytes / 2, SIZE_MAX);
}

// Learners get them too: they must know the leader.
void Protocol::SendHeartbeats() {
  Leader& leader = *AsLeader();
  for (auto& [node, progress] : leader.progress) {
    if (IsTransferring() && transfer_->told && node == transfer_->target) {
      Send(node, TimeoutNow{});  // the first may be lost; a heartbeat would keep the target from campaigning
      continue;
    }
    Send(node, Heartbeat{std::min(commit_, progress.match()), leader.reads.current(), progress.match()});
  }
}

// Called once for all inputs since the last TakeEffects, so that everything proposed since then travels in
// one request, together with a new commit index.
absl::Status Protocol::TellFollowers() {
  Leader* leader = AsLeader();
  if (leader == nullptr || !std::exchange(leader->has_news, false)) return absl::OkStatus();
  LeadRounds();  // first: a commit proof makes room for entries
  for (auto& [node, progress] : leader->progress) {
    if (absl::Status status = ReplicateTo(node, progress); !status.ok()) return Fail(status);
  }
  BeginReadRound();
  HandOverIfRemoved();
  return absl::OkStatus();
}

absl::Status Protocol::ReplicateTo(NodeId node, Progress& progress) {
  if (IsTransferring() && transfer_->told && node == transfer_->target) return absl::OkStatus();
  // With locks a removed voter counts until its removal is committed.
  const bool is_out = progress.removed_at && (!uses_locks() || *progress.removed_at <= Proved());
  const Index last = is_out ? std::min(log_.last().index, *progress.removed_at) : log_.last().index;
  while (progress.next() <= last && !(IsPaced(node) && progress.pace.left() == 0) &&
         progress.MaySend(options_.max_inflight_bytes, options_.max_inflight_messages)) {
    RETURN_IF_ERROR(SendAppend(node, progress, last));
  }
  // The driver tells members only.
  if (!options_.announces_commit && !progress.removed_at) return absl::OkStatus();
  const bool news = progress.sent_commit < commit_ && progress.state() == Progress::State::kReplicate &&
                    progress.MaySend(options_.max_inflight_bytes, options_.max_inflight_messages);
  return news ? SendAppend(node, progress, Before(progress.next())) : absl::OkStatus();
}

// Sends entries progress.next() .. last, or as many as fit in one request; none if last is next - 1.
absl::Status Protocol::SendAppend(NodeId node, Progress& progress, Index last) {
  const Index prev = Before(progress.next());
  const std::optional<Term> prev_term = log_.TermAt(prev);
  assert(prev_term.has_value());
  AppendRequest request;
  request.prev = {prev, *prev_term};
  if (last > prev) {
    size_t max_bytes = progress.is_full() ? 1 : options_.max_append_bytes;
    const bool stages = AsLeader()->rounds.staged.contains(node);  // the entries must all arrive in this term
    if (progress.state() == Progress::State::kProbe && !stages)
      max_bytes = std::min(max_bytes, kMaxProbeBytes);
    if (IsPaced(node)) max_bytes = std::min(max_bytes, progress.pace.left());
    ASSIGN_OR_RETURN(request.entries, log_.Read(progress.next(), last, max_bytes));
    assert(request.entries.front().index == progress.next());
    // An empty request asks a follower with a full disk whether it has room again.
    if (progress.is_full() && request.entries.front().kind == EntryKind::kNormal) request.entries.clear();
  }
  if (options_.certifying.root) request.root = RootOf(prev).value_or(Digest());
  request.commit = commit_;
  request.round = AsLeader()->reads.current();
  request.match = progress.match();
  size_t bytes = 0;
  for (const Entry& entry : request.entries) bytes += entry.bytes();
  progress.Sent(prev + request.entries.size(), bytes);
  if (IsPaced(node)) progress.pace.Sent(bytes);
  progress.sent_commit = commit_;
  Send(node, std::move(request));
  return absl::OkStatus();
}

// The only place where a leader advances the commit index. Raft paper 5.4.2: it counts copies only of
// entries of its own term; earlier entries commit with them. Its own copy counts once it is durable, like
// every other copy.
void Protocol::MaybeCommit() {
  Leader* leader = AsLeader();
  if (leader == nullptr || uses_locks()) return;
  const Index index = MajorityIndex(configuration(), [&](NodeId node) {
    if (node == id()) return log_.durable();
    return leader->progress.at(node).match();
  });
  if (index <= commit_ || log_.TermAt(index) != term()) return;
  AdvanceCommit(index);
  leader->has_news = true;
}

// Any answer of the current term shows that the sender knew no later leader when it answered. A round that
// has not begun yet confirms nothing.
void Protocol::HeardFrom(Progress& progress, uint64_t round) {
  progress.heard = ticks_;
  if (round <= AsLeader()->reads.current())
    progress.confirmed_round = std::max(progress.confirmed_round, round);
  ConfirmReads();
}

absl::Status Protocol::OnAppendReply(NodeId from, const AppendReply& reply) {
  Leader* leader = AsLeader();
  if (leader == nullptr) return absl::OkStatus();
  auto it = leader->progress.find(from);
  if (it == leader->progress.end()) return absl::OkStatus();
  if (reply.accepted && reply.last > log_.last().index) {
    return absl::InvalidArgumentError(fmt::format(
        "node {} acknowledged entry {}, the log ends at {}; refused", from, reply.last, log_.last().index));
  }
  Progress& progress = it->second;
  HeardFrom(progress, reply.round);
  leader->has_news = true;
  if (reply.accepted) {
    const bool grew = reply.full      ? progress.AcceptedFull(reply.last)
                      : reply.partial ? progress.AcceptedPart(reply.last)
                                      : progress.Accepted(reply.last);
    if (configuration().IsLearner(from))
      progress.catch_up.Acknowledged(progress.match(), log_.last().index, ticks_, options_.election_ticks);
    if (grew) MaybeCommit();
    if (reply.partial) AskToSign(from, progress, /*again=*/true);  // its window may be full
    TellTransferTarget();
  } else if (uses_locks() && reply.hint.index > reply.prev) {
    OnStaged(from, progress, std::min(reply.hint.index, log_.last().index));
  } else if (reply.recovering) {
    // The follower has lost what it acknowledged. The commit index stays (recovery.cc says why).
    progress.BeginAgain(std::min(log_.last().index, Next(log_.HintFor(reply.hint).index)));
  } else {
    // Raft paper 5.3, last paragraph, applied on both sides: the follower skips its terms that are too new,
    // and so does the leader. The number of terms bounds the number of probes, not the number of entries.
    progress.Refused(reply.prev, log_.HintFor(reply.hint).index);
  }
  return absl::OkStatus();
}

absl::Status Protocol::OnHeartbeatReply(NodeId from, const HeartbeatReply& reply) {
  Leader* leader = AsLeader();
  if (leader == nullptr) return absl::OkStatus();
  auto it = leader->progress.find(from);
  if (it == leader->progress.end()) return absl::OkStatus();
  Progress& progress = it->second;
  HeardFrom(progress, reply.round);
  if (!progress.NeedsNudge()) return absl::OkStatus();
  leader->has_news = true;  // to send a lost probe again
  if (progress.state() == Progress::State::kProbe) {
    if (progress.next() > log_.last().index || leader->rounds.staged.contains(from)) return absl::OkStatus();
    // A single entry can exceed the size of a probe, and its first copy may still be on its way.
    ASSIGN_OR_RETURN(const std::vector<Entry> first, log_.Read(progress.next(), progress.next(), 1));
    if (progress.is_full() || first.front().bytes() <= kMaxProbeBytes) return absl::OkStatus();
  }
  return SendAppend(from, progress, Before(progress.next()));
}

}  // namespace symbolon::consensus
