// When a leader names sizes, and which signatures it counts.

#include "node/applying/head_rounds.h"

#include <gtest/gtest.h>

#include "tests/ledger/fixtures.h"

namespace symbolon::node {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// The leader is node 1 of three voters, and node 4 a learner. Times are since the beginning.
class HeadRoundsTest : public testing::Test {
 protected:
  HeadRoundsTest() {
    ledger_.AppendDecision(
        ledger::AddNode{"AAA-REG", ledger::fixtures::MakeNode(4, ledger::NodeKind::kLearner, "AAA-REG-2")});
    ledger_.CarryOut();
    while (ledger_.state().applied_index() < 10) ledger_.AppendNoOp();
  }

  // Names the size at this time, and signs.
  void Name(uint64_t size, milliseconds at) {
    ASSERT_TRUE(ShouldName(size, at));
    head_ = ledger_.state().MakeHead();
    head_.size = size;  // the rounds do not look into a head
    rounds_.Begin(head_, HeadVotersOf(ledger_.state().membership()), At(at));
    Sign(1, at);
  }
  void Sign(uint64_t node, milliseconds at) {
    rounds_.Add(head_.size, ledger_.Sign(head_, node, 100'000), At(at));
  }
  bool ShouldName(uint64_t applied, milliseconds at) const { return rounds_.ShouldName(applied, At(at)); }
  std::optional<ledger::SignedHead> Final(milliseconds at = {}) const { return rounds_.Final(At(at)); }
  static MonotonicTime At(milliseconds at) { return MonotonicTime(seconds(1000)) + at; }

  ledger::fixtures::TestLedger ledger_;
  ledger::Head head_;
  HeadRounds rounds_{ledger_.network().id(), seconds(1)};
};

TEST_F(HeadRoundsTest, TheNextSizeIsNamedWhenAllWhoRespondHaveSigned) {
  Name(1, milliseconds(0));
  Sign(2, milliseconds(10));
  Sign(3, milliseconds(11));
  Name(2, milliseconds(12));
  Sign(2, milliseconds(22));
  EXPECT_TRUE(Final().has_value());
  EXPECT_FALSE(ShouldName(3, milliseconds(23))) << "some verifiers want all three";
  Sign(3, milliseconds(24));
  EXPECT_EQ(Final()->signatures.size(), 3u);
  EXPECT_TRUE(ShouldName(3, milliseconds(24)));
  EXPECT_FALSE(ShouldName(2, milliseconds(24))) << "it is named already";
}

TEST_F(HeadRoundsTest, AVoterThatDoesNotAnswerIsWaitedForOnceAndNotLong) {
  Name(1, milliseconds(0));
  Sign(2, milliseconds(10));
  Sign(3, milliseconds(10));
  Name(2, milliseconds(100));
  Sign(2, milliseconds(110));
  EXPECT_FALSE(ShouldName(3, milliseconds(119)));
  EXPECT_EQ(rounds_.NextTime(3), At(milliseconds(120))) << "twice the time of the majority";
  Name(3, milliseconds(120));
  Sign(2, milliseconds(130));
  EXPECT_TRUE(ShouldName(4, milliseconds(130))) << "node 3 is taken for dead";
  // Until it is heard again.
  rounds_.Add(2, ledger_.Sign(head_, 3, 1000), At(milliseconds(130)));
  EXPECT_FALSE(ShouldName(4, milliseconds(130)));
}

TEST_F(HeadRoundsTest, WithoutAMajorityItGoesOnAfterAnElectionTimeout) {
  Name(5, milliseconds(0));
  EXPECT_FALSE(ShouldName(6, milliseconds(999)));
  EXPECT_EQ(rounds_.NextTime(6), At(seconds(1)));
  EXPECT_TRUE(ShouldName(6, seconds(1)));
  EXPECT_TRUE(ShouldName(5, seconds(1))) << "if there is nothing newer";
  EXPECT_FALSE(Final(seconds(1)).has_value());
}

TEST_F(HeadRoundsTest, AVoterBackdatesAHeadOnlyIfNobodyElseSignsInTime) {
  Name(1, milliseconds(0));
  rounds_.Add(1, ledger_.Sign(head_, 2, 0), At(milliseconds(1)));
  EXPECT_FALSE(Final(milliseconds(999)).has_value());
  EXPECT_FALSE(ShouldName(2, milliseconds(999)));
  EXPECT_TRUE(Final(seconds(1)).has_value());
  Sign(3, milliseconds(500));
  EXPECT_EQ(TimeOfMajority(Final(milliseconds(500)).value().signatures, rounds_.voters()), 100'000u);
}

TEST_F(HeadRoundsTest, AnIdleLedgerIsSignedAnewEveryTenSeconds) {
  Name(1, seconds(0));
  Sign(2, milliseconds(10));
  EXPECT_FALSE(ShouldName(1, milliseconds(9999)));
  EXPECT_EQ(rounds_.NextTime(1), At(seconds(10)));
  Name(1, seconds(10));
  // Voters whose log has gone on do not sign it: a new size need not wait for them.
  EXPECT_TRUE(ShouldName(2, milliseconds(10'001)));
}

TEST_F(HeadRoundsTest, OnlyGoodSignaturesOfDifferentVotersCount) {
  Name(1, milliseconds(0));
  Sign(1, milliseconds(1));
  ledger::HeadSignature bad = ledger_.Sign(head_, 2, 1000);
  bad.time_ms += 1;
  rounds_.Add(1, bad, At(milliseconds(1)));
  Sign(4, milliseconds(1));
  EXPECT_FALSE(Final().has_value());
  Sign(2, milliseconds(1));
  ASSERT_TRUE(Final().has_value());
  EXPECT_TRUE(IsSignedByMajority(ledger::EncodeHead(ledger_.network().id(), head_), Final()->signatures,
                                 *HeadVotersOf(ledger_.state().membership())));
}

TEST(HeadRounds, OneVoterIsAMajorityOfOne) {
  ledger::fixtures::TestLedger ledger(1);
  ledger.AppendNoOp();
  HeadRounds rounds(ledger.network().id(), seconds(1));
  const MonotonicTime now(seconds(1000));
  const ledger::Head head = ledger.state().MakeHead();
  rounds.Begin(head, HeadVotersOf(ledger.state().membership()), now);
  rounds.Add(1, ledger.Sign(head, 1, 1000), now);
  EXPECT_TRUE(rounds.Final(now).has_value());
  EXPECT_TRUE(rounds.ShouldName(2, now));
}

// A majority that signed long ago does not make an old state new.
TEST(HeadRounds, TheTimeOfAHeadIsThatOfTheLastNeededForAMajority) {
  HeadVoters voters;
  for (uint64_t node = 1; node <= 5; ++node) voters[node] = {};
  const auto signed_at = [](std::vector<uint64_t> times) {
    std::vector<ledger::HeadSignature> out;
    for (const uint64_t time : times) out.push_back({out.size() + 1, time, {}});
    return out;
  };
  EXPECT_EQ(TimeOfMajority(signed_at({50, 10, 40}), voters), 10u);
  EXPECT_EQ(TimeOfMajority(signed_at({50, 10, 40, 30}), voters), 30u);
  EXPECT_EQ(TimeOfMajority(signed_at({50, 10, 40, 30, 3'600'000}), voters), 40u) << "one clock is fast";
}

}  // namespace
}  // namespace symbolon::node
