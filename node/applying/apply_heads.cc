// How the nodes make heads final: docs/specification/consensus.md, "Signed heads".

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "node/applying/apply_loop.h"

namespace symbolon::node {
namespace {

constexpr std::chrono::minutes kPatienceWithLeader{1};
// In election timeouts: for a leader that has used up its minute and is elected again.
constexpr int kPatienceAfterwards = 4;
// Where only time can change something, and it is due already.
constexpr std::chrono::milliseconds kPause{10};

}  // namespace

uint64_t ApplyLoop::FindTarget(MonotonicTime now) const {
  if (leadership_.leading) {
    // Votes may be lost, and no voter signs a size again when its log goes on. So the leader must come to a larger one.
    const bool waits =
        !MustCatchUp() && pending_.size() >= options_.max_ranges_ahead && !rounds_.names_again();
    return waits ? applied() : applicable_;
  }
  // First to where a final head is known, so that a slow node comes to one again and again.
  if (KnowsHeadAhead()) return ahead_->head.size;
  if (named_ > applied()) return named_;
  // Heads that were signed by voters whom this node does not know yet: the way there is how they became voters.
  if (leader_is_at_ > applied()) return leader_is_at_;
  return now >= WaitsUntil() ? applicable_ : applied();
}

void ApplyLoop::TakeLeadership(const Leadership& leadership, MonotonicTime now) {
  // Each leader has one minute in all, however often it is elected, and whoever leads in between.
  if (leadership.leader != leadership_.leader) {
    time_used_[leadership_.leader] += now - follows_since_;
    follows_since_ = now;
  }
  if (leadership.leading && !leadership_.leading) {
    rounds_ = HeadRounds(state_.network(), options_.election_timeout);
  }
  leadership_ = leadership;
  must_answer_ = false;
}

void ApplyLoop::ReceiveVote(uint64_t from, const HeadVote& vote, MonotonicTime now) {
  if (leadership_.leading && vote.signature.node == from) rounds_.Add(vote.size, vote.signature, now);
}

void ApplyLoop::ReceiveNews(uint64_t from, const HeadNews& news, MonotonicTime now) {
  // A liar could leave out signatures until its own old signature sets the time of the head. Two signatures do not show whose clock is wrong.
  const auto is_backdated_by_sender = [&](const ledger::SignedHead& head) {
    return head.signatures.size() > 2 && FindBackdater(head.signatures, *voters_) == from;
  };
  if (news.final_head && !is_backdated_by_sender(*news.final_head)) TakeFinalHead(*news.final_head, now);
  if (leadership_.leading || from != leadership_.leader) return;
  leader_is_at_ = std::max(news.named_size, news.final_head ? news.final_head->head.size : 0);
  if (news.named_size == 0) return;
  named_ = news.named_size;
  must_answer_ = true;
  waits_since_ = now;
}

// Nothing is taken on trust: a majority must have signed the head, and it must be the one that this node computed itself.
// A head of a larger size waits until this node has come there. One that a majority of other voters has signed says
// nothing to a node that has not applied yet how they became voters.
void ApplyLoop::TakeFinalHead(const ledger::SignedHead& head, MonotonicTime now) {
  const uint64_t size = head.head.size;
  if (final_ && (size < final_->head.size || head == *final_)) return;
  if (size > applied()) return KeepHeadAhead(head);
  const Bytes bytes = ledger::EncodeHead(state_.network(), head.head);
  std::optional<ledger::Head> own;
  std::shared_ptr<const HeadVoters> voters = voters_;
  for (const Range& range : pending_) {
    if (!range.head || range.head->size != size) continue;
    own = range.head;
    voters = range.voters;
  }
  if (!own && size == applied()) own = HeadNow();
  if (!own) return;  // this node went past that size without a head
  // The leader sends a head again with the signatures that came late.
  if (checked_.head != head.head) checked_ = {head.head, {}};
  if (!IsSignedByMajority(bytes, head.signatures, *voters, checked_.signatures)) return;
  checked_ = head;
  if (head.head != *own) {
    if (!std::exchange(other_history_, true)) callbacks_.other_history(head);
    return;
  }
  // A leader that cannot win others can still sign an old head again itself. That is no progress.
  const bool same_size = final_ && final_->head.size == size;
  const uint64_t time_ms = TimeOfMajority(head.signatures, *voters);
  const uint64_t known_ms = same_size ? TimeOfMajority(final_->signatures, *voters) : 0;
  // After fast clocks are corrected, their head would stay the latest, and verifiers refuse it.
  const uint64_t latest_ms = parts_.clock->NowMs() + NetworkClock::kAgreeMs;
  const bool corrects_time = known_ms > latest_ms && time_ms <= latest_ms;
  if (time_ms < known_ms && !corrects_time) return;
  final_ = head;
  if (time_ms <= known_ms) return;
  last_final_ = now;
  // Each leader begins with an entry of its own. One that only has the old head signed again withholds that.
  if (same_size && state_.place().term < leadership_.term) return;
  time_used_.erase(leadership_.leader);
  follows_since_ = now;
}

// The signatures are checked at once. Otherwise a liar could crowd out the true heads.
void ApplyLoop::KeepHeadAhead(const ledger::SignedHead& head) {
  const uint64_t size = head.head.size;
  if (KnowsHeadAhead() && (size <= ahead_->head.size || waypoints_.Has(size))) return;
  if (head.head.voters_digest != state_.membership().voters_digest) return;
  if (!IsSignedByMajority(ledger::EncodeHead(state_.network(), head.head), head.signatures, *voters_)) return;
  if (KnowsHeadAhead()) return waypoints_.Add(head);
  ahead_ = head;
}

void ApplyLoop::PassWaypoint(MonotonicTime now) {
  if (!ahead_ || KnowsHeadAhead()) return;
  TakeFinalHead(*std::exchange(ahead_, std::nullopt), now);
  // Each stop costs a head. So a node that has the entries already stops only once in a range.
  const uint64_t within_reach = std::min<uint64_t>(applicable_, applied() + options_.max_range_entries);
  ahead_ = waypoints_.TakeNext(applied(), within_reach);
}

ledger::Head ApplyLoop::HeadNow() {
  const ledger::Head head = state_.MakeHead();
  if (!pending_.empty()) {
    pending_.back().head = head;
    pending_.back().voters = voters_;
  }
  return head;
}

// The clock is read before the end of the log: at the time that the signature states, the log ended here or later.
// Else a leader could keep an old state fresh that lacks entries which a majority has already stored.
absl::StatusOr<std::optional<ledger::HeadSignature>> ApplyLoop::SignHead(const ledger::Head& head,
                                                                         const HeadVoters& voters) {
  const uint64_t time_ms = parts_.runtime->WallMilliseconds();
  const uint64_t signed_size = parts_.signer->signed_size();
  const bool again = head.size == signed_size;
  if (!may_sign_ || !parts_.signer->stopped().ok() || !voters.contains(options_.self) ||
      head.size < signed_size || (again && log_end_ > head.size)) {
    return std::nullopt;
  }
  ASSIGN_OR_RETURN(ledger::HeadSignature signature, parts_.signer->Sign(head, time_ms));
  checked_ = {head, {signature}};
  return std::optional(signature);
}

absl::Status ApplyLoop::AnswerLeader() {
  if (!must_answer_ || applied() < named_) return absl::OkStatus();
  must_answer_ = false;
  if (applied() > named_ || KnowsHeadAhead()) {
    // The leader is behind: it learns how far the others are.
    const auto& newest = KnowsHeadAhead() ? ahead_ : final_;
    if (newest && newest->head.size > named_) callbacks_.send(leadership_.leader, HeadNews{0, newest});
    return absl::OkStatus();
  }
  ASSIGN_OR_RETURN(const auto signature, SignHead(HeadNow(), *voters_));
  if (signature) callbacks_.send(leadership_.leader, HeadVote{named_, *signature});
  return absl::OkStatus();
}

bool ApplyLoop::CollectFinalHead(MonotonicTime now) {
  auto collected = rounds_.Final(now);
  if (!collected || collected == final_ || (final_ && final_->head.size > collected->head.size)) return false;
  final_ = std::move(collected);
  last_final_ = now;
  return true;
}

// A leader names nothing before its own first entry: until then an earlier leader may have named a larger size.
absl::Status ApplyLoop::LeadHeads(MonotonicTime now) {
  // Clients wait for the first majority. The signatures that come after it travel together.
  const uint64_t final_size = final_ ? final_->head.size : 0;
  const bool news = CollectFinalHead(now) &&
                    (final_->head.size > final_size || rounds_.names_again() || rounds_.IsOver(now));
  if (MustCatchUp() || !rounds_.ShouldName(applied(), now)) {
    if (news || now >= next_tell_) Tell(0, now);
    return absl::OkStatus();
  }
  rounds_.Begin(HeadNow(), voters_, now);
  Tell(applied(), now);  // before this node's own promise is written
  ASSIGN_OR_RETURN(const auto signature, SignHead(rounds_.head(), rounds_.voters()));
  if (signature) rounds_.Add(applied(), *signature, now);
  if (CollectFinalHead(now)) Tell(0, now);  // a network of one voter
  return absl::OkStatus();
}

void ApplyLoop::Tell(uint64_t named_size, MonotonicTime now) {
  next_tell_ = now + options_.election_timeout;
  for (const ledger::Member& member : state_.membership().in_force.members) {
    if (member.number != options_.self)
      callbacks_.send(member.number, HeadNews{named_size, final_, named_size == 0 ? 0 : state_.place().term});
  }
}

MonotonicTime ApplyLoop::PatientUntil(MonotonicTime now) const {
  if (leadership_.leader == 0) return now + kPatienceWithLeader;
  const auto used = time_used_.find(leadership_.leader);
  return follows_since_ + kPatienceWithLeader -
         (used == time_used_.end() ? MonotonicTime::duration() : used->second);
}

void ApplyLoop::WatchProgress(MonotonicTime now) {
  const bool can_catch_up = MustCatchUp() && applicable_ > applied();
  if (!can_catch_up) behind_since_.reset();
  if (can_catch_up && !behind_since_) behind_since_ = now;
  is_behind_ = behind_since_ && now - *behind_since_ > options_.election_timeout;

  if (now < PatientUntil(now)) return;
  time_used_[leadership_.leader] = kPatienceWithLeader - kPatienceAfterwards * options_.election_timeout;
  follows_since_ = now;
  const bool follows = !leadership_.leading && voters_->contains(options_.self);
  if (follows && !MustCatchUp()) callbacks_.no_heads();
}

// When time alone may change something.
MonotonicTime ApplyLoop::NextTurn(MonotonicTime now) const {
  MonotonicTime next = PatientUntil(now);
  if (leadership_.leading) {
    next = std::min({next, next_tell_, rounds_.NextTime(applied())});
  } else if (applicable_ > applied()) {
    next = std::min(next, WaitsUntil());
  }
  return next > now ? next : now + kPause;
}

}  // namespace symbolon::node
