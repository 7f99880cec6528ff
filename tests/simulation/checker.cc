#include "tests/simulation/checker.h"

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <algorithm>

#include "node/applying/membership_view.h"
#include "storage/log/durable_mark.h"
#include "tests/simulation/simulated_node.h"

namespace symbolon::simulation {

using consensus::Index;
using consensus::NodeId;
using consensus::Standing;
using consensus::Term;

Checker::Checker(World* world, const Plan* plan, const Founders* founders, Network* network,
                 consensus::Configuration configuration)
    : world_(world),
      founders_(founders),
      genesis_(std::move(configuration)),
      invariants_(genesis_,
                  [founders](const consensus::EntryData& data) {
                    return node::ReadConfiguration(data, founders->network());
                  }),
      ledger_(*founders),
      dates_(world, plan, network),
      seen_(founders->nodes()) {
  for (uint64_t i = 1; i <= seen_.size(); ++i) {
    views_.push_back({NodeId(i), nullptr, &seen(i).durable, &seen(i).hard_state});
  }
}

void Checker::PassOn() {
  if (!invariants_.violation().empty()) world_->Violate(invariants_.violation());
}

// By log matching (I-02) a log that ends as it did before is what it was before.
bool Checker::LooksUnchanged(const Seen& seen) const {
  if (seen.forked) return false;
  const storage::RaftLog& log = seen.parts->raft_log();
  const Index last = log.LastIndex();
  if (last != seen.durable.LastIndex() || log.hard_state() != seen.hard_state) return false;
  return last == Index(0) || *log.TermAt(last) == *seen.durable.TermOrNone(last);
}

// What the node's log says is durable; a restart shows whether that was true (CheckRestart).
void Checker::ReadDurable(uint64_t node) {
  Seen& s = seen(node);
  if (LooksUnchanged(s)) return;
  const storage::RaftLog& log = s.parts->raft_log();
  const consensus::HardState before = s.hard_state;
  s.hard_state = log.hard_state();
  invariants_.OnDurable(NodeId(node), before, s.hard_state);
  const Index last = log.LastIndex();
  Index same = std::min(last, s.durable.LastIndex());
  while (same > Index(0) && s.durable.TermOrNone(same) != *log.TermAt(same)) same = consensus::Before(same);
  if (s.forked) same = std::min(same, Index(s.parts->ledger().applied_index()));
  if (same < s.durable.LastIndex()) {
    world_->Count("durable entries cut");
    s.durable.mutable_entries().resize(same.value());
  }
  const Index from = consensus::Next(same);
  while (same < last) {
    const std::vector<consensus::Entry> entries = ReadEntries(s, consensus::Next(same), last);
    if (entries.empty()) {
      return world_->Violate(
          fmt::format("the checker cannot read entry {} of node {}", consensus::Next(same), node));
    }
    s.durable.Write(entries);
    for (const consensus::Entry& entry : entries) s.held.emplace(entry.index, entry.term);
    same = entries.back().index;
  }
  CheckChangesOfMembers(node, from);
}

// The newest configuration that stands in the log before an index.
absl::StatusOr<consensus::Configuration> Checker::NewestConfiguration(const consensus::MemoryLog& log,
                                                                      Index before) const {
  for (uint64_t i = before.value() - 1; i > 0; --i) {
    const consensus::Entry& entry = log.entries()[i - 1];
    if (entry.kind == consensus::EntryKind::kConfiguration) {
      return node::ReadConfiguration(*entry.data, founders_->network());
    }
  }
  return genesis_;
}

// I-11: neighbouring configurations in a log differ by at most one voter.
void Checker::CheckChangesOfMembers(uint64_t node, Index from) {
  const consensus::MemoryLog& log = seen(node).durable;
  for (Index i = from; i <= log.LastIndex(); i = consensus::Next(i)) {
    const consensus::Entry& entry = log.entries()[i.value() - 1];
    if (entry.kind != consensus::EntryKind::kConfiguration) continue;
    const auto before = NewestConfiguration(log, i);
    const auto after = node::ReadConfiguration(*entry.data, founders_->network());
    if (!before.ok() || !after.ok() || consensus::Configuration::VoterDifference(*before, *after) > 1) {
      world_->Violate(
          fmt::format("I-11: entry {} in the log of node {} changes more than one voter", i, node));
    }
  }
}

// I-11: a leader changes members only over a change that is committed, and after a commit of its term.
void Checker::CheckMembers(uint64_t node) {
  Seen& s = seen(node);
  const consensus::Raft& raft = s.parts->raft();
  const Index before = s.configuration_index, now = raft.configuration_index();
  s.configuration_index = now;
  if (now == before) return;
  if (now < before) return world_->Count("changes of members cut");
  if (raft.role() != consensus::Role::kLeader || raft.TermAt(now) != raft.term()) return;
  world_->Count("changes of members begun");
  if (before > raft.commit() || raft.TermAt(raft.commit()) != raft.term()) {
    world_->Violate(
        fmt::format("I-11: node {} changes members at {} over the change at {}, with {} committed", node, now,
                    before, raft.commit()));
  }
}

std::vector<consensus::Configuration> Checker::Configurations() const {
  std::vector<consensus::Configuration> out;
  for (const Seen& s : seen_) {
    if (s.durable.LastIndex() == Index(0)) continue;
    const auto durable = NewestConfiguration(s.durable, consensus::Next(s.durable.LastIndex()));
    if (durable.ok()) out.push_back(*durable);
    if (s.parts != nullptr) out.push_back(s.parts->raft().configuration());
  }
  if (out.empty()) out.push_back(genesis_);
  return out;
}

// From the node's own disk, unless it is damaged there: then as they were sent.
std::vector<consensus::Entry> Checker::ReadEntries(const Seen& s, Index first, Index last) const {
  const storage::RaftLog& log = s.parts->raft_log();
  const bool fails = s.disk->reads_fail();
  s.disk->FailReads(false);
  auto entries = log.Read(first, last, size_t{1} << 20);
  s.disk->FailReads(fails);
  if (entries.ok()) return *std::move(entries);
  std::vector<consensus::Entry> out;
  for (Index i = first; i <= last; i = consensus::Next(i)) {
    const auto found = sent_.find({i, *log.TermAt(i)});
    if (found == sent_.end()) break;
    out.push_back(found->second);
  }
  return out;
}

void Checker::OnStart(uint64_t node, const node::RunningNode& parts) {
  if (ignored_.contains(node)) return;
  Seen& s = seen(node);
  s.parts = &parts;
  if (only_history_) return CheckOneHistory(node);
  dates_.OnStart(node);
  s.shown = nullptr;
  s.role = consensus::Role::kFollower;
  s.configuration_index = parts.raft().configuration_index();
  views_[node - 1].raft = &parts.raft();
  CheckStanding(node);
  CheckRestart(node);
  ReadDurable(node);
  if (SimulatedNode::IsWhole(*s.disk)) s.harmed = false;
  invariants_.OnRestart(views_[node - 1]);
  s.applied = std::min(s.applied, parts.ledger().applied_index());  // it may have lost what is derived
  CheckApplied(node);
  const storage::SignedTree signed_last = parts.ledger().last_signed();
  const bool goes_on = signed_last == s.signed_last || signed_last.size > s.signed_last.size;
  if (!goes_on) {
    world_->Violate(fmt::format("I-09: node {} has signed a head of size {} and remembers one of size {}",
                                node, s.signed_last.size, signed_last.size));
  }
  s.signed_last = signed_last;
  CheckShown(node);
  PassOn();
}

// What a node is at its start follows from what it was and what was done to its disk.
void Checker::CheckStanding(uint64_t node) {
  Seen& s = seen(node);
  const Standing before = s.standing;
  s.standing = s.parts->raft().standing();
  const auto mark = storage::DurableMark::Read(*s.disk, SimulatedNode::Folder() + "/MARK");
  if (!mark.ok()) return world_->Violate("the checker cannot read a mark: " + mark.status().ToString());
  s.promised = {Index(mark->last_index), Term(mark->last_index_term)};
  if (s.standing == Standing::kMember) return;
  world_->Count("starts of a recovering node");
  if (!s.harmed && before != s.standing) {
    return world_->Violate(
        fmt::format("L14: nothing was done to the disk of node {}, and it comes back as {}", node,
                    fmt::streamed(s.standing)));
  }
  if (s.harmed) {
    s.lost = s.durable;
    views_[node - 1].lost = &*s.lost;
    invariants_.OnDamage(NodeId(node));
  }
}

// What was called durable is there again, and nothing else, but for a write that was cut short, and for what
// the disk has lost: then a recovering node's log is an earlier one.
void Checker::CheckRestart(uint64_t node) {
  const Seen& s = seen(node);
  const consensus::HardState now = s.parts->raft_log().hard_state();
  const bool same_promises = now.term == s.hard_state.term && now.vote == s.hard_state.vote;
  const bool later_promises =
      now.term > s.hard_state.term || (now.term == s.hard_state.term && !s.hard_state.vote);
  if (!same_promises && !(s.write_under_way && later_promises)) {
    return world_->Violate(
        fmt::format("I-05: node {} comes back in term {} with another vote, or from term {}", node, now.term,
                    s.hard_state.term));
  }
  s.harmed&& s.standing == Standing::kRecovering ? CheckEarlierLog(node) : CheckSameLog(node);
}

// A write that was cut short may have cut the log, but never what is committed. A lying leader can have that cut, too, at a node that
// does not know it yet.
bool Checker::MayHaveCut(const Seen& s, Index index) const {
  if (!s.write_under_way) return false;
  return index.value() > (may_fork_ ? s.applied : s.committed_at_end);
}

void Checker::CheckSameLog(uint64_t node) {
  const Seen& s = seen(node);
  const storage::RaftLog& log = s.parts->raft_log();
  const Index last = log.LastIndex();
  if (!s.write_under_way && last != s.durable.LastIndex()) {
    return world_->Violate(
        fmt::format("I-06: the durable log of node {} ended at {} and comes back ending at {}", node,
                    s.durable.LastIndex(), last));
  }
  for (Index i(1); i <= s.durable.LastIndex(); i = consensus::Next(i)) {
    const auto term = log.TermAt(i);
    if (MayHaveCut(s, i)) break;
    if (!term.ok() || *term != *s.durable.TermOrNone(i)) {
      return world_->Violate(fmt::format("I-03: node {} comes back without entry {} of term {}", node, i,
                                         *s.durable.TermOrNone(i)));
    }
  }
}

// Also one that it had before its end was cut: with the record of a write its cut is lost, too.
void Checker::CheckEarlierLog(uint64_t node) {
  const Seen& s = seen(node);
  const storage::RaftLog& log = s.parts->raft_log();
  for (Index i(1); i <= log.LastIndex() && !s.write_under_way; i = consensus::Next(i)) {
    if (s.held.contains({i, *log.TermAt(i)})) continue;
    return world_->Violate(
        fmt::format("I-06: node {} comes back with entry {} of term {}, which was never durable there", node,
                    i, *log.TermAt(i)));
  }
  CheckPromises(node);
}

// L14: a recovering node votes with all that it had; a write that was cut short may have lowered the mark,
// but never below what is committed.
void Checker::CheckPromises(uint64_t node) {
  const Seen& s = seen(node);
  Index end = s.durable.LastIndex();
  while (end > Index(0) && MayHaveCut(s, end)) end = consensus::Before(end);
  if (end == Index(0) || consensus::IsUpToDate(s.promised, {end, *s.durable.TermOrNone(end)})) return;
  world_->Violate(
      fmt::format("L14: node {} had entry {} of term {}, and promises no more than entry {} of term {}", node,
                  end, *s.durable.TermOrNone(end), s.promised.index, s.promised.term));
}

// It is a member again once its durable log ends at or past what it had promised.
void Checker::CheckRecovered(uint64_t node) {
  Seen& s = seen(node);
  const Standing now = s.parts->raft().standing();
  if (now == s.standing) return;
  const Index end = s.durable.LastIndex();
  const consensus::LogPosition last{end, end == Index(0) ? Term() : *s.durable.TermOrNone(end)};
  if (s.standing != Standing::kRecovering || now != Standing::kMember ||
      !consensus::IsUpToDate(last, s.promised)) {
    world_->Violate(
        fmt::format("L14: node {} was {} with a promise of entry {}, and is {} with a log up to {}", node,
                    fmt::streamed(s.standing), s.promised.index, fmt::streamed(now), end));
  }
  s.standing = now;
  world_->Count("recovering nodes that are members again");
}

// Who lacks what it promised does not campaign, and votes with what it promised.
void Checker::CheckVotes(uint64_t node, const consensus::Message& message) {
  if (const auto* m = std::get_if<consensus::VoteRequest>(&message.body)) {
    claimed_.emplace(std::pair(message.from, message.term), m->last);
  }
  const Seen& s = seen(node);
  const Standing standing = s.parts->raft().standing();
  if (standing == Standing::kMember) return;
  const auto* reply = std::get_if<consensus::VoteReply>(&message.body);
  if (std::holds_alternative<consensus::VoteRequest>(message.body) ||
      std::holds_alternative<consensus::PreVoteRequest>(message.body)) {
    return world_->Violate(fmt::format("L14: node {} is {} and sends: {}", node, fmt::streamed(standing),
                                       consensus::Describe(message)));
  }
  if (reply == nullptr || !reply->granted) return;
  world_->Count("votes of recovering nodes");
  // With locks it votes by these. What a dishonest candidate has claimed is not known here.
  if (s.parts->raft().uses_locks() || ignored_.contains(message.to.value())) return;
  const auto claimed = claimed_.find({message.to, message.term});
  if (claimed == claimed_.end() || !consensus::IsUpToDate(claimed->second, s.promised)) {
    world_->Violate(fmt::format("L14: node {} has promised entry {} of term {} and grants: {}", node,
                                s.promised.index, s.promised.term, consensus::Describe(message)));
  }
}

bool Checker::LacksWhatItPromised(uint64_t node) const {
  const Seen& s = seen_[node - 1];
  if (s.parts == nullptr) return false;
  const Index end = s.durable.LastIndex();
  if (!consensus::IsUpToDate({end, s.durable.TermOrNone(end).value_or(Term())}, s.promised)) return true;
  const consensus::Locks& locks = s.parts->raft().locks();
  return s.durable.TermOrNone(locks.lock.index) != locks.lock.term ||
         (locks.certificate == nullptr && locks.lock != PositionOf(locks.proof));
}

void Checker::OnHarm(uint64_t node) {
  seen(node).harmed = true;
}

void Checker::OnFork(uint64_t node, Index from) {
  Seen& s = seen(node);
  s.forked = true;
  if (s.parts != nullptr) s.cuts.emplace(s.parts->raft().term(), from);  // a liar is not watched
}

void Checker::OnEnd(uint64_t node, bool write_under_way) {
  if (ignored_.contains(node) || only_history_) return;
  Seen& s = seen(node);
  if (!s.forked || !write_under_way) ReadDurable(node);  // else the disk may be ahead of what the log says
  s.parts = nullptr;
  dates_.OnEnd(node);
  s.write_under_way = write_under_way;
  s.committed_at_end = 0;
  for (Index i(1); i <= s.durable.LastIndex() && invariants_.IsCommitted({i, *s.durable.TermOrNone(i)});
       i = consensus::Next(i))
    s.committed_at_end = i.value();
  views_[node - 1].raft = nullptr;
  invariants_.OnCrash(NodeId(node));
  PassOn();
}

void Checker::OnSend(uint64_t node, const consensus::Message& message) {
  if (only_history_) return;
  if (const auto* append = std::get_if<consensus::AppendRequest>(&message.body)) {
    for (const consensus::Entry& entry : append->entries)
      sent_.emplace(std::pair(entry.index, entry.term), entry);
  }
  CountMessage(message);
  ReadDurable(node);
  if (const auto* about_heads = std::get_if<consensus::ApplicationMessage>(&message.body)) {
    return CheckHeadMessage(node, *about_heads);
  }
  CheckVotes(node, message);
  // I-06: a LOCK leaves only when the lock is durable.
  if (const auto* m = std::get_if<consensus::SignReply>(&message.body);
      m != nullptr && !IsUpToDate(seen(node).parts->raft_log().locks().lock.in_log(), m->locked_at)) {
    world_->Violate(fmt::format("I-06: the lock is not durable: {}", consensus::Describe(message)));
  }
  // Among two histories a node may drop what it has acknowledged. It says so, like a node that lost entries.
  const auto* reply = std::get_if<consensus::AppendReply>(&message.body);
  if (may_fork_ && reply != nullptr && reply->recovering)
    invariants_.AllowMatchToFall(NodeId(node), message.term);
  // A leader with two logs can have entries cut while their acknowledgement waits for the disk. With locks only signatures commit.
  const Index end = seen(node).durable.LastIndex();
  const auto cuts_them = [&](const auto& cut) {
    return cut.first == message.term && cut.second <= consensus::Next(end);
  };
  consensus::Message judged = message;
  if (reply != nullptr && reply->accepted && reply->last > end && ignored_.contains(message.to.value()) &&
      std::ranges::any_of(seen(node).cuts, cuts_them)) {
    world_->Count("acknowledgements of entries that their lying leader has cut");
    std::get<consensus::AppendReply>(judged.body).last = end;
  }
  invariants_.OnSend(views_[node - 1], judged);
  PassOn();
}

void Checker::AfterTurn(uint64_t node, const node::RunningNode&, node::WorkerKind kind) {
  if (ignored_.contains(node)) return;
  if (only_history_) return CheckOneHistory(node);
  switch (kind) {
    case node::WorkerKind::kLogWriter:
      ReadDurable(node);
      break;
    case node::WorkerKind::kConsensus:
      CountRole(node);
      dates_.OnTurn(node, seen(node).parts->raft());
      CheckMembers(node);
      CheckRecovered(node);
      invariants_.OnStep(views_[node - 1], views_);
      break;
    case node::WorkerKind::kApply:
      CheckApplied(node);
      CheckSigned(node);
      CheckShown(node);
      break;
    case node::WorkerKind::kAnswers:
    case node::WorkerKind::kUpkeep:
      break;
  }
  PassOn();
}

void Checker::CountRole(uint64_t node) {
  Seen& s = seen(node);
  const consensus::Raft& raft = s.parts->raft();
  const bool led = s.role == consensus::Role::kLeader, leads = raft.role() == consensus::Role::kLeader;
  if (leads && !led) world_->Count("elections");
  if (led && !leads) {
    world_->Count(raft.term() == s.term ? "step-downs within a term" : "step-downs for a later term");
  }
  s.role = raft.role();
  s.term = raft.term();
}

void Checker::CountMessage(const consensus::Message& message) {
  using namespace consensus;  // NOLINT(google-build-using-namespace)
  if (auto* m = std::get_if<AppendReply>(&message.body); m && !m->accepted) world_->Count("appends refused");
  if (auto* m = std::get_if<AppendReply>(&message.body); m && m->partial)
    world_->Count("appends taken in part");
  if (auto* m = std::get_if<VoteReply>(&message.body); m && !m->granted) world_->Count("votes refused");
  if (auto* m = std::get_if<PreVoteReply>(&message.body); m && !m->granted)
    world_->Count("pre-votes refused");
  if (std::holds_alternative<TimeoutNow>(message.body)) world_->Count("transfers told");
  if (std::holds_alternative<ReadRequest>(message.body)) world_->Count("reads forwarded");
  if (auto* m = std::get_if<ReadReply>(&message.body); m && !m->confirmed)
    world_->Count("forwarded reads not confirmed");
  if (auto* m = std::get_if<AppendReply>(&message.body); m && m->full) world_->Count("appends without room");
  if (auto* m = std::get_if<AppendReply>(&message.body); m && m->recovering)
    world_->Count("appends of a leader to a recovering node");
  if (auto* m = std::get_if<SignRequest>(&message.body); m && !m->path.empty())
    world_->Count("paths to a commit proof");
  if (auto* m = std::get_if<AppendReply>(&message.body); m && !m->accepted && m->hint.index > m->prev)
    world_->Count("entries staged for a higher certificate");
  if (std::holds_alternative<Removed>(message.body)) world_->Count("removal notices");
}

void Checker::CheckApplied(uint64_t node) {
  Seen& s = seen(node);
  const uint64_t applied = s.parts->ledger().applied_index();
  if (applied < s.applied) {
    world_->Violate(
        fmt::format("I-05: the applied index of node {} fell from {} to {}", node, s.applied, applied));
  }
  if (!MayKnow(node, applied)) return;
  if (applied > 0 && s.parts->ledger().applied_root() != ledger_.HeadAt(applied).ledger_root) {
    world_->Violate(fmt::format("I-09: node {} has another root than its {} entries lead to", node, applied));
  }
  if (applied == s.applied) return;
  for (uint64_t i = s.applied + 1; i <= applied; ++i) {
    invariants_.OnApply(NodeId(node), s.durable.entries()[i - 1]);
  }
  s.applied = applied;
  const std::vector<Bytes>& shown = s.parts->applying().view()->membership->headers;
  const std::vector<Bytes>& decided = ledger_.decided();
  if (shown.size() > decided.size() || !std::equal(shown.begin(), shown.end(), decided.begin())) {
    world_->Violate(fmt::format("I-09: node {} has another history of members", node));
  }
}

void Checker::AtEnd(const std::set<uint64_t>& whole) {
  std::vector<consensus::NodeView> views;
  for (const uint64_t node : whole) views.push_back(views_[node - 1]);
  invariants_.AtEnd(views);
  PassOn();
}

}  // namespace symbolon::simulation
