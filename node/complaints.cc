#include "node/complaints.h"

#include <algorithm>

#include "node/proposing/disk_share.h"

namespace symbolon::node {
namespace {

// In election timeouts. An honest leader refuses a transaction whose place in the sequence is taken by an entry that is not final
// yet. This looks false here, but not for long.
constexpr int kPatienceWithFalseAnswers = 2;
// In election timeouts. A node without a leader campaigns at least twice in this time, unless it is set to wait longer.
constexpr int kRememberCampaigns = 4;

// A client tries all other nodes before it comes back to this one.
constexpr std::chrono::minutes kRememberFailures{5};

}  // namespace

void Complaints::OnLeader(consensus::NodeId leader, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  if (leader != leader_.leader) campaigns_.clear();
  leader_ = {leader, now};
}

consensus::NodeId Complaints::leader() {
  const std::lock_guard lock(mutex_);
  return leader_.leader;
}

bool Complaints::MayJudge(const std::string& agency, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  MonotonicTime& next = next_judgement_.try_emplace(agency, now).first->second;
  if (now < next) return false;
  next = now + election_timeout_ / 2;
  return true;
}

void Complaints::OnFailed(consensus::NodeId leader, const Transaction& transaction, Failure failure,
                          uint64_t free_bytes, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  // An agency must not be able to force an election to get a fresh share of the disk. A quarter of a share leaves a margin: the
  // leader's disk may be smaller than this one, and its day may begin at another hour.
  const bool has_had_much = accepted_bytes_[transaction.sender.issuer] >= free_bytes / DiskShare::kShares / 4;
  if (has_had_much && failure == Failure::kDelay) return;
  Add({leader, transaction.signed_digest}, transaction.sender, failure, now);
}

void Complaints::OnAccepted(const Sender& sender, uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  accepted_bytes_[sender.issuer] += bytes;
  std::erase_if(failed_, [&](const auto& item) { return item.second.sender == sender; });
}

void Complaints::OnReadFailed(consensus::NodeId leader, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  Add({leader, Digest()}, std::nullopt, Failure::kDelay, now);
}

void Complaints::OnReadAnswered() {
  const std::lock_guard lock(mutex_);
  std::erase_if(failed_, [](const auto& item) { return !item.second.sender; });
}

// Time alone makes nothing overdue: the client may have given up after one attempt.
void Complaints::Add(const Key& key, std::optional<Sender> sender, Failure failure, MonotonicTime now) {
  Request& request = failed_.try_emplace(key, Request{std::move(sender), now, now}).first->second;
  request.last_failure = now;
  const std::chrono::milliseconds patience =
      failure == Failure::kDelay ? kPatienceWithDelay : kPatienceWithFalseAnswers * election_timeout_;
  // A node that was cut off all the time knows nothing against the leader.
  const bool has_led = leader_.leader == key.first && leader_.when > request.first_failure;
  if (has_led && now - request.first_failure >= patience) request.is_overdue = true;
}

void Complaints::ForgetOld(MonotonicTime now) {
  std::erase_if(failed_,
                [now](const auto& item) { return now - item.second.last_failure > kRememberFailures; });
  if (now < next_halving_) return;
  next_halving_ = now + std::chrono::hours(24);
  for (auto& [issuer, bytes] : accepted_bytes_) bytes /= 2;
}

bool Complaints::Complains(consensus::NodeId leader, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  ForgetOld(now);
  return std::any_of(failed_.begin(), failed_.end(), [leader](const auto& item) {
    return item.first.first == leader && item.second.is_overdue;
  });
}

void Complaints::Hear(consensus::NodeId from, consensus::NodeId leader, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  heard_[from] = {leader, now};
}

void Complaints::OnCampaign(consensus::NodeId candidate, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  campaigns_[candidate] = now;
}

std::vector<consensus::NodeId> Complaints::Uphold(consensus::NodeId self, consensus::NodeId leader,
                                                  const consensus::Configuration& members,
                                                  MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  const auto counts = [&](const auto& item) {
    const auto& [from, heard] = item;
    // With a complaint about itself, a leader could make the nodes give it up one by one, and never all at once.
    return from != leader && members.IsVoter(from) && heard.leader == leader &&
           now - heard.when <= election_timeout_;
  };
  // A voter that the leader leaves out never hears it, and so cannot complain about it. But it campaigns.
  const auto campaigns = [&](const auto& item) {
    const auto& [from, when] = item;
    return from != leader && members.IsVoter(from) && now - when <= kRememberCampaigns * election_timeout_;
  };
  const auto own = heard_.find(self);
  const bool can_elect =
      own != heard_.end() && counts(*own) &&
      1 + static_cast<size_t>(std::count_if(campaigns_.begin(), campaigns_.end(), campaigns)) >=
          members.Majority();
  if (!can_elect && std::count_if(heard_.begin(), heard_.end(), counts) <=
                        std::max<ptrdiff_t>(static_cast<ptrdiff_t>(members.liars()), 1))
    return {};
  // If the network was at fault, that node must be able to lead again.
  std::erase_if(failed_, [leader](const auto& item) { return item.first.first == leader; });
  heard_.clear();
  std::erase_if(given_up_, [&](const Heard& earlier) {
    return earlier.leader == leader || now - earlier.when > kRememberFailures;
  });
  given_up_.insert(given_up_.begin(), {leader, now});
  given_up_.resize(std::clamp<size_t>(members.liars(), 1, given_up_.size()));
  std::vector<consensus::NodeId> ignored(given_up_.size());
  std::ranges::transform(given_up_, ignored.begin(), &Heard::leader);
  return ignored;
}

}  // namespace symbolon::node
