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

// Until a follower says its root again.
constexpr uint64_t kHeartbeatsBetween = 5;

// In election timeouts. A voter that was not heard for so long does not hold up the others.
constexpr uint64_t kSilent = 3;

// How many other followers must have the log of this one, so that with the leader they are a majority.
size_t OthersNeeded(const consensus::Raft& raft, NodeId leader) {
  const consensus::Configuration& members = raft.configuration();
  const size_t known = members.IsVoter(leader) ? 2 : 1;  // this node, and the leader if it votes
  return members.Majority() > known ? members.Majority() - known : 0;
}

}  // namespace

void LogRoots::Complete(const consensus::Raft& raft, const LogTail& tail, Index agreed,
                        consensus::Effects& effects) {
  for (auto* messages : {&effects.messages_now, &effects.messages_after_persist}) {
    std::vector<Message> more;
    for (Message& message : *messages) {
      if (auto* append = std::get_if<consensus::AppendRequest>(&message.body)) {
        const Index prev = append->prev.index;
        append->root = prev.value() < tail.applied_index() ? applied_(prev).value_or(Digest())
                                                           : tail.RootAt(prev).value_or(Digest());
      }
      for (Message& told : Tell(raft, tail, agreed, message)) more.push_back(std::move(told));
    }
    std::move(more.begin(), more.end(), std::back_inserter(*messages));
  }
}

std::vector<Message> LogRoots::Keep(const consensus::Raft& raft, const LogRoot& kept) const {
  std::vector<Message> out;
  for (const NodeId voter : raft.configuration().voters()) {
    if (voter != raft.id()) out.push_back({raft.id(), voter, Term(), kept, incarnation_});
  }
  return out;
}

std::vector<Message> LogRoots::Answer(const consensus::Raft& raft, const LogTail& tail) {
  ++ticks_;
  std::vector<Message> out;
  for (const auto& [node, last] : std::exchange(asked_, {})) {
    if (last.value() > tail.applied_index()) continue;
    const auto root = applied_(last);
    if (!root.ok()) continue;
    out.push_back(
        {raft.id(), node, Term(), LogRoot{.last = last, .root = *root, .is_kept = true}, incarnation_});
  }
  return out;
}

std::vector<Message> LogRoots::Tell(const consensus::Raft& raft, const LogTail& tail, Index agreed,
                                    const Message& message) {
  const auto* reply = std::get_if<consensus::AppendReply>(&message.body);
  const bool repeats = std::holds_alternative<consensus::HeartbeatReply>(message.body);
  if ((reply == nullptr || !reply->accepted) && !repeats) return {};
  if (repeats && ++heartbeats_ % kHeartbeatsBetween != 0) return {};
  const auto* told = std::get_if<LogRoot>(&told_.body);
  const bool goes_on = told != nullptr && told_.term == message.term;
  // Also what this node has had before it followed this leader.
  const Index last = repeats ? std::min(agreed, raft.durable()) : reply->last;
  if (!goes_on || last > told->last) {
    const std::optional<Digest> root = tail.RootAt(last);
    if (!root) return {};
    told_ = {message.from, NodeId(), message.term, LogRoot{last, *root}, message.incarnation};
  } else if (!repeats || told->last > raft.durable()) {
    return {};
  }
  std::vector<Message> out;
  if (OthersNeeded(raft, message.to) == 0) return out;  // but there may be more voters soon
  for (const NodeId voter : raft.configuration().voters()) {
    if (voter == raft.id() || voter == message.to) continue;
    out.push_back(told_);
    out.back().to = voter;
  }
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
    if (!differs()) same_ = std::max(same_, said.last);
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
    voter.keeps.Add(*root);
    const std::optional<Digest> own = tail.RootAt(root->last);
    if (own) voter.opposes = *own != root->root ? root->last : Index();
    return;
  }
  asked_[message.from] = root->last;
  if (message.term > voter.term) {
    voter.term = message.term;
    voter.has = Said();
  }
  if (message.term == voter.term) voter.has.Add(*root);
}

void LogRoots::OnCut(Index first) {
  const auto* told = std::get_if<LogRoot>(&told_.body);
  if (told != nullptr && told->last >= first) told_ = Message();
  for (auto& [node, voter] : voters_) {
    voter.has.OnCut(first);
    voter.keeps.OnCut(first);
    if (voter.opposes >= first) voter.opposes = Index();
  }
}

LogRoots::Knowledge LogRoots::Compare(const consensus::Raft& raft, const LogTail& tail, Index agreed) {
  if (raft.leader()) leader_ = {raft.term(), *raft.leader()};
  if (leader_.first != raft.term()) return {};
  const NodeId leader = leader_.second;
  const size_t needed = OthersNeeded(raft, leader);
  constexpr Index kAll(std::numeric_limits<uint64_t>::max());
  if (needed == 0 || leader == raft.id()) return {.shared = kAll, .storable = kAll, .signable = kAll};
  std::vector<Index> has, keeps;
  size_t differ = 0, oppose = 0, opponents = 0;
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
    if (differs) ++differ;
    if (differs || voter.keeps.differs()) ++oppose;
    if (differs || may_differ || may_oppose) ++opponents;
  }
  Knowledge known{.shared = Index(),
                  .storable = Index(),
                  .signable = Index(),
                  .leader_lies = differ >= 2};  // else one of the two would
  if (has.size() < needed) return known;
  std::sort(has.begin(), has.end(), std::greater<>());
  std::sort(keeps.begin(), keeps.end(), std::greater<>());
  // With an odd number of voters, those with another log can be a majority with this leader, too.
  const size_t too_many = raft.configuration().Majority() - 1;
  if (differ < too_many) known.shared = has[needed - 1];
  if (oppose < too_many) known.storable = keeps[needed - 1];
  if (opponents < too_many) known.signable = keeps[needed - 1];
  return known;
}

bool LogRoots::IsOutvoted(const consensus::Raft& raft, Index promised) const {
  return 2 <= std::count_if(voters_.begin(), voters_.end(), [&](const auto& item) {
           return raft.configuration().IsVoter(item.first) && item.second.opposes > promised;
         });
}

}  // namespace symbolon::node
