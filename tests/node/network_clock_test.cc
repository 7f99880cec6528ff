#include "node/clock/network_clock.h"

#include <gmock/gmock.h>

#include "tests/node/hand_runtime.h"

namespace symbolon::node {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// Node 1 of three voters, unless a test raises `majority_`.
class NetworkClockTest : public testing::Test {
 protected:
  static constexpr int64_t kHourMs = 3'600'000, kYearMs = kHourMs * 24 * 365;
  using Ahead = std::map<uint64_t, int64_t>;

  NetworkClockTest() { SetOwnClock(0); }

  void SetOwnClock(int64_t ahead_ms) { runtime_.wall_ms = true_ms_ + ahead_ms; }
  void Pass(milliseconds time) {
    runtime_.Pass(time);
    true_ms_ += time.count();
  }
  std::optional<ClockMessage> Tick(const Ahead& others) {
    NetworkClock::Voters voters{.majority = majority_, .includes_self = true};
    for (const auto& [node, ahead_ms] : others) voters.askable.insert(node);
    return clock_.Tick(voters);
  }
  void Answer(const ClockMessage& question, const Ahead& others) {
    for (const auto& [node, ahead_ms] : others)
      clock_.Hear(node, {.is_answer = true, .round = question.round, .time_ms = true_ms_ + ahead_ms});
  }
  // These other voters are connected, and answer at once.
  void Run(milliseconds time, const Ahead& others) {
    constexpr milliseconds kTick(100);
    for (; time.count() > 0; time -= kTick) {
      Pass(kTick);
      if (const auto question = Tick(others)) Answer(*question, others);
    }
  }
  int64_t ErrorMs() const { return static_cast<int64_t>(clock_.NowMs() - true_ms_); }

  size_t majority_ = 2;
  uint64_t true_ms_ = 1'800'000'000'000;
  HandRuntime runtime_;
  NetworkClock clock_{1, &runtime_, milliseconds(500)};
};

TEST_F(NetworkClockTest, AJumpOfTheOwnClockDatesNothingAndIsNamedUntilItIsCorrected) {
  Run(seconds(1), {{2, 0}, {3, 0}});
  for (const int64_t jump_ms : {8 * kHourMs, -kYearMs}) {
    SetOwnClock(jump_ms);
    EXPECT_EQ(ErrorMs(), 0);
    Run(seconds(1), {{2, 0}, {3, 0}});
    EXPECT_EQ(ErrorMs(), 0);
    EXPECT_TRUE(clock_.IsSettled());
    EXPECT_EQ(clock_.WrongClocks(), (Ahead{{1, jump_ms}}));
  }
  SetOwnClock(0);
  EXPECT_EQ(clock_.WrongClocks(), Ahead());
}

TEST_F(NetworkClockTest, AnotherVotersJumpIsNamedAsSoonAsThatAsks) {
  Run(seconds(1), {{2, 0}, {3, 0}});
  clock_.Hear(3, {.is_answer = false, .round = 1, .time_ms = true_ms_ + kHourMs});
  Run(seconds(1), {{2, 0}, {3, kHourMs}});
  EXPECT_EQ(clock_.WrongClocks(), (Ahead{{3, kHourMs}}));
  Run(seconds(1), {{2, 0}, {3, 0}});
  EXPECT_EQ(clock_.WrongClocks(), Ahead());
}

TEST_F(NetworkClockTest, WhenAllClocksJumpItIsUnsettledUntilItHasFollowedThem) {
  Run(seconds(1), {{2, 0}, {3, 0}});
  for (const int64_t jump_ms : {kYearMs, -kHourMs}) {
    SetOwnClock(jump_ms);
    EXPECT_FALSE(clock_.IsSettled());
    Run(milliseconds(100), {{2, jump_ms}, {3, jump_ms}});
    EXPECT_TRUE(clock_.IsSettled());
    EXPECT_EQ(ErrorMs(), jump_ms);
  }
}

TEST_F(NetworkClockTest, AfterAStartItWaitsForTheVoterThatDecides) {
  SetOwnClock(-kYearMs);
  const ClockMessage question = Tick({{2, 0}, {3, 0}}).value();
  Answer(question, {{2, 0}});
  EXPECT_FALSE(clock_.IsSettled());
  Answer(question, {{3, 0}});
  EXPECT_TRUE(clock_.IsSettled());
  EXPECT_EQ(ErrorMs(), 0);
}

TEST_F(NetworkClockTest, WhereTwoVotersDisagreeItGoesByTheEarlierUntilTheyHaveAgreedOnce) {
  SetOwnClock(kYearMs);
  Run(seconds(1), {{2, kHourMs}});
  EXPECT_TRUE(clock_.IsSettled());
  EXPECT_EQ(ErrorMs(), kHourMs);
  EXPECT_EQ(clock_.DisputedClock(), 2u);
  SetOwnClock(0);
  Run(seconds(1), {{2, 0}});
  Run(seconds(60), {{2, -kYearMs}});
  EXPECT_TRUE(clock_.IsSettled());
  EXPECT_EQ(ErrorMs(), 0);
  EXPECT_EQ(clock_.DisputedClock(), std::nullopt);
}

TEST_F(NetworkClockTest, TwoRightClocksOutvoteAWrongOneWhileTheFourthVoterIsAbsent) {
  majority_ = 3;
  for (const int64_t wrong_ms : {-72 * kHourMs, kYearMs}) {
    SetOwnClock(0);
    Run(seconds(1), {{2, 0}, {3, wrong_ms}});
    EXPECT_EQ(ErrorMs(), 0);
    EXPECT_EQ(clock_.WrongClocks(), (Ahead{{3, wrong_ms}}));
    SetOwnClock(wrong_ms);
    Run(seconds(1), {{2, 0}, {3, 0}});
    EXPECT_TRUE(clock_.IsSettled());
    EXPECT_EQ(ErrorMs(), 0);
    EXPECT_EQ(clock_.WrongClocks(), (Ahead{{1, wrong_ms}}));
    EXPECT_EQ(clock_.DisputedClock(), std::nullopt);
  }
}

TEST_F(NetworkClockTest, OfTwoMiddleClocksItTakesTheEarlier) {
  majority_ = 3;
  Run(seconds(1), {{2, kHourMs}, {3, 2 * kHourMs}, {4, 3 * kHourMs}});
  EXPECT_EQ(ErrorMs(), kHourMs);
  EXPECT_EQ(clock_.DisputedClock(), 2u);
}

TEST_F(NetworkClockTest, TheLastAgreedTimePrecedesTheMiddleClock) {
  majority_ = 3;
  Run(seconds(1), {{2, 0}, {3, 0}});
  Run(seconds(60), {{2, kHourMs}, {3, kHourMs}});
  EXPECT_EQ(ErrorMs(), 0);
}

TEST_F(NetworkClockTest, ClocksThatHaveDriftedApartOutvoteOneThatIsHoursSlow) {
  Run(seconds(1), {{2, 45'000}, {3, -3 * kHourMs}});
  EXPECT_EQ(ErrorMs(), 0);
}

TEST_F(NetworkClockTest, ClocksThatWereWrongOneAfterTheOtherAreNoMajority) {
  Run(seconds(1), {{2, kHourMs}, {3, 0}});
  SetOwnClock(kHourMs);
  Run(seconds(1), {{3, 0}});
  EXPECT_EQ(ErrorMs(), 0);
}

TEST_F(NetworkClockTest, AnswersThatWaitedDuringAPauseDoNotSetItBack) {
  Run(seconds(1), {{2, 0}, {3, 0}});
  Pass(seconds(10));
  const ClockMessage question = Tick({{2, 0}, {3, 0}}).value();
  Pass(milliseconds(kHourMs));
  Answer(question, {{2, -kHourMs}, {3, -kHourMs}});
  EXPECT_EQ(ErrorMs(), 0);
}

TEST_F(NetworkClockTest, AloneItGoesByItsOwnClock) {
  SetOwnClock(kHourMs);
  Run(seconds(1), {{2, 0}, {3, 0}});
  EXPECT_FALSE(clock_.Tick({.majority = 1, .includes_self = true}).has_value());
  EXPECT_TRUE(clock_.IsSettled());
  EXPECT_EQ(ErrorMs(), kHourMs);
}

}  // namespace
}  // namespace symbolon::node
