// Changes of membership: thesis 4.1 (one server at a time), 4.2.1 (learners first), 4.2.2 (removing the
// leader), 4.2.3 (removed servers), with the correction to 4.1 that Ongaro sent to raft-dev in 2015. The log
// keeps the configurations (log/configuration_history.h): the newest is in force as soon as it is appended.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/status_macros.h"
#include "consensus/protocol/protocol.h"

namespace symbolon::consensus {
namespace {

// Nodes that vote in `next` and not in `now`.
std::vector<NodeId> NewVoters(const Configuration& now, const Configuration& next) {
  std::vector<NodeId> out;
  for (NodeId voter : next.voters()) {
    if (!now.IsVoter(voter)) out.push_back(voter);
  }
  return out;
}

absl::Status TryAgain(std::string why) {
  return absl::UnavailableError(std::move(why) + "; try again");
}

}  // namespace

absl::StatusOr<LogPosition> Protocol::ProposeConfiguration(const EntryFactory& make,
                                                           const Configuration& next, bool forced) {
  RETURN_IF_ERROR(failure_);
  if (AsLeader() == nullptr) return NotLeaderError(leader());
  if (IsTransferring()) return TransferringError(transfer_->target);
  RETURN_IF_ERROR(CheckNoChangePending());
  RETURN_IF_ERROR(CheckWindow());
  RETURN_IF_ERROR(CheckProposedSet(next));
  for (NodeId voter : NewVoters(configuration(), next)) RETURN_IF_ERROR(CheckPromotion(voter));
  if (!forced) RETURN_IF_ERROR(CheckRemoval(next));

  const Index index = Next(log_.last().index);
  const Entry entry{index, term(), EntryKind::kConfiguration, make(index, term())};
  if (entry.data != nullptr) {
    ASSIGN_OR_RETURN(const Configuration read, log_.ReadConfiguration(entry));
    if (read != next) {
      return absl::InternalError(
          fmt::format("the bytes made for {} would be read as {}", next.ToString(), read.ToString()));
    }
  }
  RETURN_IF_ERROR(AppendOwn(entry.kind, [&](Index, Term) { return entry.data; }));
  ServeMembers(index);
  proposals_.Add(log_.last(), ticks_ + options_.proposal_timeout_ticks);
  return log_.last();
}

// One change at a time, and none before this leader has committed an entry of its own term (the
// correction of 2015). Otherwise two leaders could each build a change on the same old set, and their
// majorities need not meet.
absl::Status Protocol::CheckNoChangePending() const {
  if (commit_ < std::get<Leader>(role_).term_start) {
    return TryAgain("this leader has committed nothing in its term yet, so it cannot change members");
  }
  if (configurations().newest_index() > commit_) {
    return TryAgain(
        fmt::format("the change of members in entry {} is not committed yet, and only one is made "
                    "at a time",
                    configurations().newest_index()));
  }
  return absl::OkStatus();
}

absl::Status Protocol::CheckProposedSet(const Configuration& next) const {
  RETURN_IF_ERROR(next.Validate());
  if (configuration().IsStepTo(next)) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("more than one voter would change, from {} to {}: make one change after the other",
                  configuration().ToString(), next.ToString()));
}

// Thesis 4.2.1: a new voter that lacks the log would hold up every commit until it has it.
absl::Status Protocol::CheckPromotion(NodeId node) const {
  const Leader& leader = std::get<Leader>(role_);
  if (node == id()) return absl::OkStatus();  // a leader that was demoted has the whole log
  auto it = leader.progress.find(node);
  if (it == leader.progress.end() || !configuration().IsLearner(node)) {
    return absl::FailedPreconditionError(fmt::format(
        "node {} cannot vote at once: add it as a learner first, promote it when it has caught up", node));
  }
  const Progress& progress = it->second;
  if (!IsActive(progress)) {
    return absl::FailedPreconditionError(fmt::format(
        "node {} was not heard from for an election timeout: promote it when it is reachable", node));
  }
  if (!progress.catch_up.IsDone(ticks_, options_.election_ticks)) {
    return absl::FailedPreconditionError(
        fmt::format("node {} has not caught up: it has acknowledged entry {} of {}; try again later", node,
                    progress.match(), log_.last().index));
  }
  return absl::OkStatus();
}

// Not in the paper (M11 in tests/hazards.md): a removal must not leave voters that cannot commit.
absl::Status Protocol::CheckRemoval(const Configuration& next) const {
  const Leader& leader = std::get<Leader>(role_);
  if (Configuration::VoterDifference(configuration(), next) == 0 ||
      !NewVoters(configuration(), next).empty()) {
    return absl::OkStatus();
  }
  std::vector<NodeId> silent;
  for (NodeId voter : next.voters()) {
    if (voter == id()) continue;
    if (!IsActive(leader.progress.at(voter))) silent.push_back(voter);
  }
  if (next.voters().size() - silent.size() >= next.Majority()) return absl::OkStatus();
  return absl::FailedPreconditionError(fmt::format(
      "of the voters that would remain ({}), {} would be needed and {} do not answer ({}): bring one back or "
      "remove one of those first; the change can also be forced",
      fmt::join(next.voters(), " "), next.Majority(), silent.size(), fmt::join(silent, " ")));
}

bool Protocol::IsActive(const Progress& progress) const {
  return progress.heard && ticks_ - *progress.heard < options_.election_ticks;
}

// The leader replicates to every member of the newest configuration. A removed node is still sent entries up
// to the one that removes it, so that it learns of its removal. The first guess for a new member is that it
// has everything before `next`.
void Protocol::ServeMembers(Index next) {
  Leader& leader = *AsLeader();
  const Index newest = configurations().newest_index();
  auto serve = [&](const std::vector<NodeId>& nodes, Index guess) {
    for (NodeId node : nodes) {
      if (node != id()) leader.progress.try_emplace(node, Progress(guess));
    }
  };
  serve(configuration().voters(), next);
  serve(configuration().learners(), next);
  if (newest > Proved()) {
    serve(configurations().previous().voters(), newest);
    serve(configurations().previous().learners(), newest);
  }
  for (auto& [node, progress] : leader.progress) {
    if (IsMember(node)) {
      progress.removed_at.reset();
    } else if (!progress.removed_at) {
      progress.removed_at = newest;
    }
  }
}

// The leader stops serving a removed node when that node has the entry that removes it and knows that it is
// committed, or when it no longer answers. If it ever asks for votes, it is told then.
void Protocol::DismissRemoved() {
  std::erase_if(AsLeader()->progress, [this](const auto& item) {
    const auto& [node, progress] = item;
    if (!progress.removed_at || *progress.removed_at > Proved()) return false;
    const bool told =
        progress.match() >= *progress.removed_at && progress.sent_commit >= *progress.removed_at;
    if (!told && IsActive(progress)) return false;
    SendRemoved(node, *progress.removed_at);
    return true;
  });
}

void Protocol::SendRemoved(NodeId node, Index index) {
  Send(node, Term(0), Removed{{index, *log_.TermAt(index)}}, Needs::kNothing);
}

// The committed entry that removed `node`, unless a later one has admitted it again.
std::optional<Index> Protocol::RemovalOf(NodeId node) const {
  return IsMember(node) ? std::nullopt : configurations().RemovalOf(node, commit_);
}

void Protocol::NoteOwnRemoval() {
  if (const std::optional<Index> removal = RemovalOf(id()))
    removed_ = LogPosition{*removal, *log_.TermAt(*removal)};
}

// Thesis 4.2.3: a removed server may not know that it was removed, and would campaign for ever. Its requests
// raise no term and reset no timer here; it is told. This does not apply to a node that was never a member in
// this log: entries that have not arrived yet may have added it.
bool Protocol::DismissedAsRemoved(NodeId from) {
  const std::optional<Index> removal = RemovalOf(from);
  if (removal) SendRemoved(from, *removal);
  return removal.has_value();
}

// Thesis 4.2.3. Ignored while another leader is heard, and if this log has already committed past that entry.
void Protocol::OnRemoved(NodeId from, const Removed& removed) {
  if (HearsLeader() && leader() != from) return;
  if (removed.position.index <= commit_) return;
  removed_ = removed.position;
  if (!uses_locks()) BecomeFollower(std::nullopt);
}

// Thesis 4.2.2: a leader that is no voter in the newest configuration still leads, without counting itself,
// until that entry is committed. Then it hands over to the voter that has acknowledged most.
void Protocol::HandOverIfRemoved() {
  if (configuration().IsVoter(id()) || configurations().newest_index() > commit_) return;
  const Leader& leader = *AsLeader();
  std::optional<NodeId> successor;
  for (NodeId voter : configuration().voters()) {
    const Progress& progress = leader.progress.at(voter);
    if (progress.match() < configurations().newest_index()) continue;
    if (!successor || progress.match() > leader.progress.at(*successor).match()) successor = voter;
  }
  if (successor) Send(*successor, TimeoutNow{});
  BecomeFollower(std::nullopt);
}

}  // namespace symbolon::consensus
