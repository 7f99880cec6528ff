// Each class is taken apart into all of its members by name, so that this does not compile when a new member
// is forgotten here. Members that follow from others, or cannot change, are named and not written.

#include "tests/support/fingerprint.h"

#include <algorithm>
#include <cassert>
#include <concepts>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {

class Fingerprint::Writer {
 public:
  std::string Take() { return std::move(out_); }

  void Put(const Protocol& node) {
    const auto& [options, hard_state, hard_state_dirty, role, log, locks, commit, applied, failure, standing,
                 promised, removed, incarnations, disk_full, ticks, election_elapsed, election_timeout,
                 local_reads, proposals, transfer, gathered, reported] = node;
    assert(!node.uses_locks());  // the explorer has no liars, so nothing of locks is written
    now_ = ticks;
    election_ticks_ = options.election_ticks;
    standing_ = standing;
    PutAll(hard_state, hard_state_dirty, role, log, commit, applied, failure.ok(),
           static_cast<uint64_t>(standing), promised, removed, disk_full, election_elapsed, election_timeout,
           local_reads, proposals, transfer, gathered, reported);
    for (const auto& [sender, incarnation] : incarnations) {
      if (incarnation > 0) PutAll(sender, incarnation);  // 0 is as good as none
    }
  }

  void Put(const Message& message) {
    const auto& [from, to, term, body, incarnation, proof, signature] = message;
    PutAll(from, to, term, body, incarnation, EncodeVoteProof(proof.get()), Bytes(View(signature)));
  }

  void Put(const Entry& entry) {
    const auto& [index, term, kind, data] = entry;
    PutAll(index, term, static_cast<uint64_t>(kind), data->header, data->body);
  }

 private:
  static constexpr uint64_t kFar = uint64_t{1} << 32;

  template <typename... T>
  void PutAll(const T&... values) {
    (Put(values), ...);
  }

  // Numbers in groups of seven bits, the smallest first.
  template <std::unsigned_integral T>
  void Put(T value) {
    uint64_t rest = value;
    for (; rest >= 0x80; rest >>= 7) out_.push_back(static_cast<char>(rest | 0x80));
    out_.push_back(static_cast<char>(rest));
  }
  template <typename Tag>
  void Put(Number<Tag> n) {
    Put(n.value());
  }
  void Put(const std::string& bytes) {
    Put(bytes.size());
    out_ += bytes;
  }
  template <typename T>
  void Put(const std::optional<T>& value) {
    Put(value.has_value());
    if (value) Put(*value);
  }
  template <typename A, typename B>
  void Put(const std::pair<A, B>& pair) {
    PutAll(pair.first, pair.second);
  }
  template <typename C>
  requires requires(const C& c) { c.begin(), c.size(); }
  void Put(const C& items) {
    Put(items.size());
    for (const auto& item : items) Put(item);
  }
  template <typename... T>
  void Put(const std::variant<T...>& value) {
    Put(value.index());
    std::visit([&](const auto& v) { Put(v); }, value);
  }
  void PutDeadline(uint64_t tick) { Put(std::min(tick - std::min(tick, now_), kFar)); }

  void Put(const LogPosition& position) { PutAll(position.index, position.term); }
  void Put(const HardState& state) { PutAll(state.term, state.vote); }
  void Put(const RoleChange& change) {
    PutAll(static_cast<uint64_t>(change.role), change.term, change.leader);
  }
  void Put(const ProposalOutcome& outcome) {
    PutAll(outcome.position, static_cast<uint64_t>(outcome.outcome));
  }
  void Put(const TransferOutcome& outcome) { PutAll(outcome.target, outcome.done); }
  void Put(const ReadState& read) { PutAll(read.id, read.confirmed, read.index); }

  // Between two TakeEffects only these are filled.
  void Put(const Effects& gathered) {
    PutAll(gathered.messages_now, gathered.messages_after_persist, gathered.proposals, gathered.transfers);
  }
  void Put(const Protocol::Reported& reported) {
    const auto& [role, removed, commit, applicable] = reported;
    PutAll(role, removed, commit, applicable);
  }

  // --- messages ---
  void Put(const PreVoteRequest& m) { Put(m.last); }
  void Put(const PreVoteReply& m) { Put(m.granted); }
  void Put(const VoteRequest& m) { PutAll(m.last, m.transfer); }
  void Put(const VoteReply& m) { Put(m.granted); }
  void Put(const AppendRequest& m) {
    const auto& [prev, entries, commit, round, match, root] = m;
    static_cast<void>(root);  // Raft does not look at it
    PutAll(prev, entries, commit, round, match);
  }
  void Put(const AppendReply& m) {
    const auto& [accepted, last, partial, prev, hint, round, recovering, full] = m;
    PutAll(accepted, last, partial, prev, hint, round, recovering, full);
  }
  void Put(const Heartbeat& m) {
    const auto& [commit, round, match] = m;
    PutAll(commit, round, match);
  }
  void Put(const HeartbeatReply& m) { Put(m.round); }
  void Put(const ReadRequest& m) { Put(m.id); }
  void Put(const ReadReply& m) { PutAll(m.id, m.confirmed, m.index); }
  void Put(const TimeoutNow&) {}
  void Put(const Removed& m) { Put(m.position); }
  void Put(const ApplicationMessage&) {}
  void Put(const ProofRequest&) {}
  void Put(const SignRequest&) {}
  void Put(const SignReply&) {}
  void Put(const ProofNotice&) {}

  // --- roles ---
  void Put(const Follower& role) {
    const auto& [leader, proved, signing] = role;
    Put(leader);
    if (standing_ != Standing::kMember) Put(proved);  // not looked at otherwise
  }
  void Put(const PreCandidate& role) { Put(role.votes); }
  void Put(const Candidate& role) { Put(role.votes); }
  void Put(const Votes& votes) {
    const auto& [answers] = votes;
    Put(answers);
  }
  void Put(const Leader& role) {
    const auto& [term_start, since, progress, reads, ticks_since_heartbeat, has_news, uncommitted,
                 uncommitted_bytes, rounds] = role;
    PutAll(term_start, progress, reads, ticks_since_heartbeat, has_news, uncommitted);
    for (const auto& [node, peer] : progress) PutAge(peer.heard.value_or(since));
  }
  // Ages of answers and of rounds count up to an election timeout.
  void PutAge(uint64_t tick) { Put(std::min(now_ - tick, election_ticks_)); }
  void Put(const CatchUp& catch_up) {
    const auto& [quick, open, goal, began] = catch_up;
    PutAll(quick, open);
    if (!open) return;
    Put(goal);
    PutAge(began);
  }
  void Put(const Pace& pace) {
    const auto& [credit] = pace;
    Put(static_cast<uint64_t>(credit));
  }
  void Put(const Progress& progress) {
    const auto& [heard, sent_commit, confirmed_round, catch_up, pace, removed_at, state, match, next,
                 probe_outstanding, full, was_waiting, match_then, stalled, window, window_bytes] = progress;
    PutAll(heard.has_value(), sent_commit, confirmed_round, catch_up, pace, removed_at,
           static_cast<uint64_t>(state), match, next, probe_outstanding, full, was_waiting, stalled,
           window.size());
    if (was_waiting) Put(match_then);  // not looked at otherwise
    for (const auto& [last, bytes] : window) PutAll(last, bytes);
  }
  void Put(const RegisteredRead& read) { PutAll(read.origin, read.id, read.index); }
  void Put(const ReadRounds& rounds) {
    const auto& [round, gathering, under_way] = rounds;
    PutAll(round, gathering, under_way);
  }

  // --- the rest of a node ---
  void Put(const TermMap& terms) {
    const auto& [runs, last_index] = terms;
    PutAll(runs, last_index);
  }
  void Put(const Log& log) {
    const auto& [view, reader, cache_bytes, terms, configurations, writes, tail, tail_bytes,
                 unpersisted_bytes, durable, handed] = log;
    PutAll(terms, configurations, writes, tail, durable, handed);
  }
  void Put(const Configuration& configuration) {
    const auto& [voters, learners, liars] = configuration;
    PutAll(voters, learners, liars);
  }
  void Put(const ConfigurationHistory& history) {
    const auto& [items] = history;
    Put(items.size());
    for (const auto& [index, configuration] : items) PutAll(index, configuration);
  }
  // The age of a write counts up to the time after which a leader calls its disk hung.
  void Put(const WritesInFlight& writes) {
    const auto& [in_flight, last_issued] = writes;
    Put(in_flight.size());
    for (const auto& [token, last, hard_state, tick] : in_flight) {
      PutAll(last_issued.value() - token.value(), last, hard_state, std::min(now_ - tick, election_ticks_));
    }
  }
  void Put(const LocalReads& reads) {
    const auto& [unconfirmed, confirmed, ids, failed, next_id] = reads;
    PutAll(unconfirmed.size(), confirmed.size());
    for (const auto& [wire_id, read] : unconfirmed) {
      PutAll(wire_id, read.id);
      PutDeadline(read.deadline);
    }
    for (const auto& [index, read] : confirmed) {
      PutAll(index, read.id);
      PutDeadline(read.deadline);
    }
    PutAll(failed, next_id);
  }
  void Put(const PendingProposals& proposals) {
    const auto& [pending] = proposals;
    Put(pending.size());
    for (const auto& [position, deadline] : pending) {
      Put(position);
      PutDeadline(deadline);
    }
  }
  void Put(const Protocol::Transfer& transfer) {
    const auto& [target, term, ticks, told] = transfer;
    PutAll(target, term, ticks, told);
  }

  std::string out_;
  uint64_t now_ = 0;
  uint64_t election_ticks_ = 0;
  Standing standing_ = Standing::kMember;
};

std::string Fingerprint::Of(const Raft& raft) {
  Writer writer;
  writer.Put(static_cast<const Protocol&>(raft));
  return writer.Take();
}

std::string Fingerprint::Of(const Message& message) {
  Writer writer;
  writer.Put(message);
  return writer.Take();
}

std::string Fingerprint::Of(const Entry& entry) {
  Writer writer;
  writer.Put(entry);
  return writer.Take();
}

}  // namespace symbolon::consensus
