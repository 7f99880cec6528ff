#pragma once
// The time of a majority of the voters' clocks (docs/specification/consensus.md, "Time"). A node asks the voters for their
// clocks in rounds, and runs on by its monotonic clock in between. So one wrong wall clock dates nothing.

#include <absl/base/thread_annotations.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "node/clock/clock_message.h"
#include "node/runtime.h"

namespace symbolon::node {

// Thread-safe.
class NetworkClock {
 public:
  // Clocks agree if they lie within this span.
  static constexpr int64_t kAgreeMs = 30'000;
  // A clock that is further than this from the network's time is reported.
  static constexpr int64_t kDiffersMs = 60'000;

  struct Voters {
    size_t majority = 1;
    bool includes_self = false;
    std::set<uint64_t> askable{};  // These other voters are connected.
  };

  // `runtime` must outlive the clock. A round without a result is repeated after `retry`.
  NetworkClock(uint64_t self, Runtime* runtime, std::chrono::milliseconds retry)
      : self_(self), runtime_(runtime), retry_ms_(retry.count()) {}

  // Returns milliseconds since 1970. Where the voters disagree, it is the last agreed time, or else the middle clock's.
  // It is this machine's wall clock until a majority has answered, and always at a sole voter or a mirror.
  uint64_t NowMs() const;
  // Returns false after a start, and after this machine's clock has jumped, until the voters have been heard.
  bool IsSettled() const;
  // Returns false while NowMs is this machine's wall clock.
  bool FollowsVoters() const;
  // Returns the voter whose clock NowMs follows, although at least half of those that answer have another time, as
  // where only two answer and disagree. Nobody knows then which clock is wrong.
  std::optional<uint64_t> DisputedClock() const;
  // Returns by how many milliseconds each wrong clock is ahead, by node number. This node is included.
  std::map<uint64_t, int64_t> WrongClocks() const;

  // Call it at each tick of consensus. If it returns a question, send that to all of `voters.askable`.
  std::optional<ClockMessage> Tick(const Voters& voters);
  // Takes another node's message, and returns the answer if it is a question.
  std::optional<ClockMessage> Hear(uint64_t from, const ClockMessage& message);

 private:
  // An offset is a wall clock minus this machine's monotonic clock, in milliseconds. It stays the same as time passes.
  struct Round {
    int64_t begun_ms = 0;
    int64_t own_offset = 0;
    Voters voters{};
    std::map<uint64_t, int64_t> offsets{};  // by voter
  };
  struct Reading {
    int64_t offset = 0;
    uint64_t round = 0;
    int64_t heard_ms = 0;
  };

  int64_t MonotonicMs() const;
  int64_t OffsetOf(uint64_t wall_ms) const;
  int64_t OwnOffset() const { return OffsetOf(runtime_->WallMilliseconds()); }
  bool IsRoundDue(const Voters& voters) const ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  bool HasWrongReading() const ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);
  void Decide(uint64_t number, const Round& round) ABSL_EXCLUSIVE_LOCKS_REQUIRED(mutex_);

  const uint64_t self_;
  Runtime* const runtime_;
  const int64_t retry_ms_;

  mutable std::mutex mutex_;
  bool is_sole_voter_ ABSL_GUARDED_BY(mutex_) = false;
  std::map<uint64_t, Round> rounds_ ABSL_GUARDED_BY(mutex_);      // by number; answers to these still count
  std::map<uint64_t, Reading> readings_ ABSL_GUARDED_BY(mutex_);  // the newest one of each other voter
  uint64_t decided_round_ ABSL_GUARDED_BY(mutex_) = 0;
  std::optional<int64_t> offset_ ABSL_GUARDED_BY(mutex_);     // The network's time differs so much.
  bool has_agreed_ ABSL_GUARDED_BY(mutex_) = false;           // A majority has agreed on offset_.
  std::optional<uint64_t> disputed_ ABSL_GUARDED_BY(mutex_);  // It counts until they agree.
  bool is_confirmed_ ABSL_GUARDED_BY(mutex_) = false;  // Nothing speaks against offset_ since the last round.
  std::optional<int64_t> settled_offset_ ABSL_GUARDED_BY(mutex_);  // this machine's, in the decided round
};

}  // namespace symbolon::node
