#include "node/agreement/log_roots.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>
#include <variant>

namespace symbolon::node {
namespace {

using consensus::Index;
using consensus::LogRoot;
using consensus::Message;
using consensus::NodeId;
using consensus::Term;

// In election timeouts. A voter that was not heard for so long holds up the others only with what it keeps.
constexpr uint64_t kSilent = 3;

// How many other followers must have the log of this one, so that with the leader they are a majority.
size_t OthersNeeded(const consensus::Raft& raft, NodeId leader) {
  const consensus::Configuration& members = raft.configuration();
  const size_t known = members.IsVoter(leader) ? 2 : 1;  // this node, and the leader if it votes
  return members.Majority() > known ? members.Majority() - known : 0;
}

}  // namespace

void LogRoots::AddRootsToAppends(const LogTail& tail, consensus::Effects& effects) const {
  for (auto* messages : {&effects.messages_now, &effects.messages_after_persist}) {
    for (Message& message : *messages) {
      auto* append = std::get_if<consensus::AppendRequest>(&message.body);
      if (append == nullptr || append->root != Digest()) continue;
      const Index prev = append->prev.index;
      append->root = prev.value() < tail.applied_index() ? applied_(prev).value_or(Digest())
                                                         : tail.RootAt(prev).value_or(Digest());
    }
  }
}

std::vector<Message> LogRoots::TellKept(const consensus::Raft& raft, const LogRoot& kept) const {
  std::vector<Message> out;
  for (const NodeId voter : raft.configuration().voters()) {
    if (voter != raft.id()) out.push_back({raft.id(), voter, Term(), kept, incarnation_});
  }
  return out;
}

std::vector<Message> LogRoots::Answer(const consensus::Raft& raft, const LogTail& tail, Index kept) {
  ++ticks_;
  std::vector<Message> out;
  for (const auto& [node, last] : std::exchange(asked_, {})) {
    if (last.value() > tail.applied_index()) continue;
    const auto root = applied_(last);
    if (!root.ok()) continue;
    out.push_back({raft.id(), node, Term(),
                   LogRoot{.last = last, .root = *root, .is_kept = true, .keeps_more = last < kept},
                   incarnation_});
  }
  return out;
}

std::vector<Message> LogRoots::Tell(const consensus::Raft& raft, const LogTail& tail, Index agreed,
                                    std::optional<LogRoot> kept) {
  const Term term = leader_.first;
  const NodeId leader = leader_.second;
  if (term != raft.term() || leader == raft.id() || OthersNeeded(raft, leader) == 0) return {};
  std::vector<Message> out;
  const auto tell = [&](Term of, const LogRoot& root) {
    for (const NodeId voter : raft.configuration().voters()) {
      if (voter != raft.id() && voter != leader) out.push_back({raft.id(), voter, of, root, incarnation_});
    }
  };
  const bool is_news = told_.first != term || agreed > told_.second.last;
  if (const auto root = is_news ? tail.RootAt(agreed) : std::nullopt) {
    told_ = {term, {agreed, *root}};
    // These messages are most of what the comparison costs. The slower followers can say both things in one.
    tell(term, kept && kept->last == agreed ? *std::exchange(kept, std::nullopt) : told_.second);
  } else if (told_.first == term && raft.leader() && ticks_ >= next_repeat_) {
    next_repeat_ = ticks_ + std::max<uint64_t>(election_ticks_ / 2, 1);
    tell(term, told_.second);
  }
  if (kept) tell(Term(), *kept);
  return out;
}

void LogRoots::Said::Add(const LogRoot& root) {
  newest_ = root;
  const bool is_nearer = !waiting_.empty() && root.last < waiting_.front().last;
  if (waiting_.size() == 2) waiting_.pop_back();
  waiting_.insert(is_nearer ? waiting_.begin() : waiting_.end(), root);
}

bool LogRoots::Said::Compare(const LogTail& tail, Index agreed) {
  const size_t waited = waiting_.size();
  while (!waiting_.empty() && waiting_.front().last <= agreed) {
    const LogRoot said = waiting_.front();
    waiting_.erase(waiting_.begin());
    const std::optional<Digest> own = tail.RootAt(said.last);  // none: it is final
    differs_at_ = own && *own != said.root ? said.last : Index();
    if (!differs()) AddSame(said.last);
  }
  return waiting_.size() != waited;
}

void LogRoots::Said::OnCut(Index first) {
  if (same_ >= first) same_ = Before(first);
  differs_at_ = Index();
  waiting_.clear();
  if (newest_) waiting_.push_back(*newest_);
}

void LogRoots::Hear(const LogTail& tail, const Message& message) {
  const auto* root = std::get_if<LogRoot>(&message.body);
  if (root == nullptr) return;
  Voter& voter = voters_[message.from];
  voter.heard = ticks_;
  if (root->is_kept) {
    const std::optional<Digest> own = tail.RootAt(root->last);  // none: it is final here, or ahead
    const bool differs = own && *own != root->root;
    // A liar can make a voter speak of an earlier entry. That must not hide what the voter keeps after it.
    const bool is_part = root->keeps_more && voter.keeps.newest() && root->last < voter.keeps.newest()->last;
    if (!is_part) voter.keeps.Add(*root);
    if (!is_part || differs) {
      voter.kept_in = root->kept_in;
      if (own) voter.opposes = differs ? root->last : Index();
    } else if (root->last.value() <= tail.last_index()) {
      voter.keeps.AddSame(root->last);
    }
  }
  // An answer says "signed or stored", and is not answered again.
  if (!root->is_kept || root->kept_in != Term())
    asked_[message.from] = std::max(asked_[message.from], root->last);
  if (message.term == Term()) return;
  if (message.term > voter.term) {
    voter.term = message.term;
    voter.has = Said();
  }
  if (message.term == voter.term) voter.has.Add(*root);
}

void LogRoots::OnCut(Index first) {
  if (told_.second.last >= first) told_ = {};
  for (auto& [node, voter] : voters_) {
    voter.has.OnCut(first);
    voter.keeps.OnCut(first);
    if (voter.opposes >= first) voter.opposes = Index();
  }
}

LogRoots::Knowledge LogRoots::Compare(const consensus::Raft& raft, const LogTail& tail, Index agreed,
                                      Index claimed) {
  if (raft.leader()) leader_ = {raft.term(), *raft.leader()};
  if (leader_.first != raft.term()) return {};
  const NodeId leader = leader_.second;
  const size_t needed = OthersNeeded(raft, leader);
  constexpr Index kAll(std::numeric_limits<uint64_t>::max());
  // A leader compares no roots before it signs. A new one waits for signatures instead (ApplyLoop::SignAsLeader).
  if (leader == raft.id()) return {.shared = raft.replicated(), .storable = kAll, .signable = kAll};
  if (needed == 0) return {.shared = kAll, .storable = kAll, .signable = kAll};
  std::vector<Index> has, keeps;
  size_t conflicts_in_term = 0, known_conflicts = 0, possible_conflicts = 0;
  for (const NodeId node : raft.configuration().voters()) {
    if (node == raft.id() || node == leader) continue;
    Voter& voter = voters_[node];
    // Another leader may have sent it something else, and it may have signed that.
    if (voter.keeps.Compare(tail, agreed)) voter.opposes = voter.keeps.differs_at();
    const bool has_said = voter.term == raft.term();
    if (has_said) voter.has.Compare(tail, agreed);
    keeps.push_back(voter.keeps.same());
    has.push_back(std::max(voter.keeps.same(), has_said ? voter.has.same() : Index()));
    const bool differs = has_said && voter.has.differs();
    const bool is_silent = ticks_ - voter.heard > kSilent * election_ticks_;
    const bool may_differ = has_said && voter.has.is_ahead() && !is_silent;
    // What a voter keeps it may have signed. A leader could keep it silent for as long as it likes.
    const bool may_oppose = voter.keeps.differs() || voter.keeps.is_ahead();
    if (differs) ++conflicts_in_term;
    if (differs || voter.keeps.differs()) ++known_conflicts;
    if (differs || may_differ || may_oppose) ++possible_conflicts;
  }
  Knowledge known{.shared = Index(),
                  .storable = Index(),
                  .signable = Index(),
                  .leader_lies = conflicts_in_term >= 2};  // at most one of the two reports is a lie
  if (has.size() < needed) return known;
  std::sort(has.begin(), has.end(), std::greater<>());
  std::sort(keeps.begin(), keeps.end(), std::greater<>());
  // With an odd number of voters, those with another log can be a majority with this leader, too.
  const size_t too_many = raft.configuration().Majority() - 1;
  // A leader sends entries before its own disk has them, and may lose them (thesis 10.2.1). So it counts only for what it claims.
  const Index without_leader = has.size() > needed ? has[needed] : Index();
  if (conflicts_in_term < too_many)
    known.shared = std::min({has[needed - 1], agreed, std::max(claimed, without_leader)});
  if (known_conflicts < too_many) known.storable = keeps[needed - 1];
  if (possible_conflicts < too_many) known.signable = keeps[needed - 1];
  return known;
}

bool LogRoots::MayHaveRival(const consensus::Raft& raft, const LogTail& tail) const {
  const consensus::Configuration& members = raft.configuration();
  if (members.voters().size() % 2 == 0 || members.Majority() <= 2) return false;
  const auto may_differ = [&](const auto& item) {
    const std::optional<LogRoot>& kept = item.second.keeps.newest();
    return members.IsVoter(item.first) && kept && kept->last.value() > tail.applied_index() &&
           tail.RootAt(kept->last) != kept->root;
  };
  return static_cast<size_t>(std::count_if(voters_.begin(), voters_.end(), may_differ)) + 1 >=
         members.Majority();
}

bool LogRoots::IsOutvoted(const consensus::Raft& raft, Index promised, Term kept_in) const {
  return 2 <= std::count_if(voters_.begin(), voters_.end(), [&](const auto& item) {
           const auto& [node, voter] = item;
           const bool is_outdated = voter.kept_in != Term() && voter.kept_in < kept_in;
           return raft.configuration().IsVoter(node) && voter.opposes > promised && !is_outdated;
         });
}

}  // namespace symbolon::node
