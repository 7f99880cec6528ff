#include "node/clock/network_clock.h"

#include <algorithm>
#include <cstdlib>
#include <vector>

namespace symbolon::node {
namespace {

constexpr int64_t kBetweenRoundsMs = 10'000;
// A later answer says too little, because nobody knows when on its way the clock was read.
constexpr int64_t kLongestRoundMs = 20'000;
// So long a round without agreement waits for the remaining voters.
constexpr int64_t kWaitForAllMs = 2000;
// Offsets that differ by less are the same. Drift and the delays of links stay below it.
constexpr int64_t kSameMs = 5000;
// The year 10000. The limit keeps a liar's answer from overflowing a difference.
constexpr uint64_t kLatestClockMs = 253'402'300'800'000;

bool IsSameOffset(int64_t a, int64_t b) {
  return std::abs(a - b) < kSameMs;
}

// Takes the majority whose clocks are closest together, as TigerBeetle does. Of two middle clocks it takes the earlier,
// because the ledger's dates never go back.
std::optional<int64_t> AgreedOffset(const std::vector<int64_t>& ascending, size_t majority) {
  std::optional<int64_t> agreed;
  int64_t narrowest = NetworkClock::kAgreeMs + 1;
  for (size_t first = 0; first + majority <= ascending.size(); ++first) {
    const int64_t span = ascending[first + majority - 1] - ascending[first];
    if (span >= narrowest) continue;
    narrowest = span;
    agreed = ascending[first + (majority - 1) / 2];
  }
  return agreed;
}

// Returns the voter whose clock has this offset, unless most of the clocks confirm it.
std::optional<uint64_t> FindDisputed(const std::map<uint64_t, int64_t>& offsets, int64_t offset) {
  const auto confirming = static_cast<size_t>(std::ranges::count_if(offsets, [offset](const auto& clock) {
    return std::abs(clock.second - offset) <= NetworkClock::kDiffersMs;
  }));
  if (confirming > offsets.size() / 2) return std::nullopt;
  return std::ranges::find_if(offsets, [offset](const auto& clock) { return clock.second == offset; })->first;
}

}  // namespace

int64_t NetworkClock::MonotonicMs() const {
  return std::chrono::duration_cast<std::chrono::milliseconds>(runtime_->Now().time_since_epoch()).count();
}

int64_t NetworkClock::OffsetOf(uint64_t wall_ms) const {
  return static_cast<int64_t>(std::min(wall_ms, kLatestClockMs)) - MonotonicMs();
}

// A wall clock that is right is more exact than any reading over a link.
uint64_t NetworkClock::NowMs() const {
  const uint64_t wall_ms = runtime_->WallMilliseconds();
  const std::lock_guard lock(mutex_);
  if (!offset_ || IsSameOffset(*offset_, OffsetOf(wall_ms))) return wall_ms;
  return static_cast<uint64_t>(std::max<int64_t>(MonotonicMs() + *offset_, 0));
}

bool NetworkClock::IsSettled() const {
  const std::lock_guard lock(mutex_);
  return is_sole_voter_ || (settled_offset_ && IsSameOffset(*settled_offset_, OwnOffset()));
}

bool NetworkClock::FollowsVoters() const {
  const std::lock_guard lock(mutex_);
  return offset_.has_value();
}

std::optional<uint64_t> NetworkClock::DisputedClock() const {
  const std::lock_guard lock(mutex_);
  return offset_ && !has_agreed_ ? disputed_ : std::nullopt;
}

std::map<uint64_t, int64_t> NetworkClock::WrongClocks() const {
  const std::lock_guard lock(mutex_);
  if (!offset_) return {};
  std::map<uint64_t, int64_t> ahead = {{self_, OwnOffset() - *offset_}};
  for (const auto& [node, reading] : readings_) ahead[node] = reading.offset - *offset_;
  std::erase_if(ahead, [](const auto& clock) { return std::abs(clock.second) <= kDiffersMs; });
  return ahead;
}

std::optional<ClockMessage> NetworkClock::Tick(const Voters& voters) {
  const std::lock_guard lock(mutex_);
  const int64_t now_ms = MonotonicMs();
  std::erase_if(rounds_, [&](const auto& round) { return now_ms - round.second.begun_ms > kLongestRoundMs; });
  std::erase_if(readings_,
                [&](const auto& last) { return now_ms - last.second.heard_ms > 3 * kBetweenRoundsMs; });
  is_sole_voter_ = voters.includes_self && voters.majority == 1;
  if (is_sole_voter_) {
    offset_ = settled_offset_ = std::nullopt;
    has_agreed_ = false;
    return std::nullopt;
  }
  for (const auto& [number, round] : rounds_) {
    if (number > decided_round_) Decide(number, round);
  }
  const size_t connected = voters.askable.size() + (voters.includes_self ? 1 : 0);
  if (connected < voters.majority || !IsRoundDue(voters)) return std::nullopt;

  // The middle clock is only a guess, which another voter may overrule.
  if (!has_agreed_ && !rounds_.empty() && rounds_.rbegin()->second.voters.askable != voters.askable)
    settled_offset_.reset();
  // The number is the monotonic time, so that no answer to an earlier process fits.
  const uint64_t number = std::max(static_cast<uint64_t>(now_ms), decided_round_ + 1);
  Round& round = rounds_[number] = {.begun_ms = now_ms, .own_offset = OwnOffset(), .voters = voters};
  if (voters.includes_self) round.offsets[self_] = round.own_offset;
  is_confirmed_ = false;
  Decide(number, round);
  return ClockMessage{.is_answer = false, .round = number, .time_ms = runtime_->WallMilliseconds()};
}

bool NetworkClock::IsRoundDue(const Voters& voters) const {
  if (rounds_.empty()) return true;
  const Round& last = rounds_.rbegin()->second;
  if (!IsSameOffset(last.own_offset, OwnOffset())) return true;
  if (!has_agreed_ && last.voters.askable != voters.askable) return true;
  const bool is_calm = is_confirmed_ && !HasWrongReading() && last.voters.askable == voters.askable;
  return MonotonicMs() - last.begun_ms >= (is_calm ? kBetweenRoundsMs : retry_ms_);
}

bool NetworkClock::HasWrongReading() const {
  return offset_ && std::ranges::any_of(readings_, [offset = *offset_](const auto& last) {
           return std::abs(last.second.offset - offset) > kAgreeMs;
         });
}

std::optional<ClockMessage> NetworkClock::Hear(uint64_t from, const ClockMessage& message) {
  const std::lock_guard lock(mutex_);
  const int64_t offset = OffsetOf(message.time_ms);
  if (!message.is_answer) {
    // A voter whose clock has jumped asks at once. So the others learn of it, and need not wait for their next round.
    const auto last = readings_.find(from);
    if (last != readings_.end() && !IsSameOffset(last->second.offset, offset)) is_confirmed_ = false;
    return ClockMessage{.is_answer = true, .round = message.round, .time_ms = runtime_->WallMilliseconds()};
  }
  const auto found = rounds_.find(message.round);
  if (found == rounds_.end() || !found->second.voters.askable.contains(from)) return std::nullopt;
  Round& round = found->second;
  const int64_t now_ms = MonotonicMs(), round_trip_ms = now_ms - round.begun_ms;
  if (round_trip_ms > kLongestRoundMs || !round.offsets.emplace(from, offset + round_trip_ms / 2).second)
    return std::nullopt;
  if (Reading& last = readings_[from]; message.round > last.round)
    last = {round.offsets[from], message.round, now_ms};
  if (message.round >= decided_round_) Decide(message.round, round);
  return std::nullopt;
}

// Only answers of one round are compared. Otherwise two clocks that were wrong one after the other could agree.
void NetworkClock::Decide(uint64_t number, const Round& round) {
  const Voters& voters = round.voters;
  std::vector<int64_t> offsets;
  offsets.reserve(round.offsets.size());
  for (const auto& [node, offset] : round.offsets) offsets.push_back(offset);
  std::ranges::sort(offsets);
  if (const std::optional<int64_t> agreed = AgreedOffset(offsets, voters.majority)) {
    offset_ = agreed;
    has_agreed_ = true;
    is_confirmed_ = number == rounds_.rbegin()->first;
  } else {
    const bool is_complete = offsets.size() == voters.askable.size() + (voters.includes_self ? 1 : 0);
    if (!is_complete && MonotonicMs() - round.begun_ms < kWaitForAllMs) return;
    if (offsets.size() < voters.majority) return;
    if (!has_agreed_) {
      const int64_t middle = offsets[(offsets.size() - 1) / 2];
      offset_ = middle;
      disputed_ = FindDisputed(round.offsets, middle);
    }
  }
  decided_round_ = number;
  settled_offset_ = round.own_offset;
}

}  // namespace symbolon::node
