#include "node/complaints.h"

#include <gtest/gtest.h>

namespace symbolon::node {
namespace {

using consensus::NodeId;

// That a dishonest leader is replaced is shown with whole nodes (attack_test.py, the simulator). Here: an honest one is not.
class ComplaintsTest : public testing::Test {
 protected:
  static constexpr NodeId kLeader{1};

  // Whether the node complains after this failure.
  bool FailsAfter(int pause_s, Complaints::Failure failure = Complaints::Failure::kDelay,
                  uint8_t transaction = 1) {
    now_ += std::chrono::seconds(pause_s);
    complaints_.OnLeader(kLeader, now_);
    complaints_.OnFailed(kLeader, {{"THA-DOPA", 7001}, Digest{transaction}}, failure, /*free_bytes=*/8000,
                         now_);
    return complaints_.Complains(kLeader, now_);
  }

  MonotonicTime now_{std::chrono::hours(8)};
  Complaints complaints_{std::chrono::seconds(1)};
};

TEST_F(ComplaintsTest, ABusyLeaderHasHalfAMinuteForEachOffice) {
  EXPECT_FALSE(FailsAfter(0));
  EXPECT_FALSE(FailsAfter(29));
  complaints_.OnAccepted({"THA-DOPA", 7001}, 1);
  EXPECT_FALSE(FailsAfter(29));
  complaints_.OnAccepted({"PHL-PSA", 7001}, 1);
  complaints_.OnAccepted({"THA-DOPA", 8001}, 1);
  complaints_.OnReadAnswered();
  EXPECT_TRUE(FailsAfter(30));
  EXPECT_FALSE(complaints_.Complains(NodeId(2), now_));
}

TEST_F(ComplaintsTest, AnAnswerThatLooksFalseCountsWhenItIsRepeated) {
  constexpr auto kFalse = Complaints::Failure::kFalseAnswer;
  EXPECT_FALSE(FailsAfter(0, kFalse, 1));
  EXPECT_FALSE(FailsAfter(60, kFalse, 2));
  EXPECT_TRUE(FailsAfter(2, kFalse, 2));
}

TEST_F(ComplaintsTest, ASilentLeaderIsBlamedOnlyIfItWasHeardBetweenTheFailures) {
  const auto at = [&](int second) { return now_ + std::chrono::seconds(second); };
  complaints_.OnLeader(kLeader, at(0));
  for (const int second : {10, 50}) complaints_.OnReadFailed(complaints_.leader(), at(second));
  EXPECT_FALSE(complaints_.Complains(kLeader, at(50)));
  complaints_.OnLeader(kLeader, at(55));
  complaints_.OnReadFailed(complaints_.leader(), at(90));
  EXPECT_TRUE(complaints_.Complains(kLeader, at(90)));
}

TEST_F(ComplaintsTest, AnAgencyThatHasUsedUpItsShareOfTheDiskGetsNoNewLeader) {
  complaints_.OnAccepted({"THA-DOPA", 1}, 1000);
  EXPECT_FALSE(FailsAfter(0));
  EXPECT_FALSE(FailsAfter(60));
}

TEST_F(ComplaintsTest, LeadersThatTakeTurnsKeepTheirFailures) {
  EXPECT_FALSE(FailsAfter(0));
  complaints_.OnLeader(NodeId(2), now_ + std::chrono::seconds(20));
  complaints_.OnAccepted({"PHL-PSA", 1}, 1);
  EXPECT_TRUE(FailsAfter(40));
}

TEST_F(ComplaintsTest, AsManyLeadersAreIgnoredAtOnceAsMayLie) {
  const consensus::Configuration members(
      {NodeId(1), NodeId(2), NodeId(3), NodeId(4), NodeId(5), NodeId(6), NodeId(7)}, {}, /*liars=*/2);
  const auto give_up = [&](uint64_t leader, int after_s) {
    now_ += std::chrono::seconds(after_s);
    for (const uint64_t from : {5, 6, 7}) complaints_.Hear(NodeId(from), NodeId(leader), now_);
    return complaints_.Uphold(NodeId(7), NodeId(leader), members, now_);
  };
  EXPECT_EQ(give_up(1, 0), std::vector{NodeId(1)});
  EXPECT_EQ(give_up(2, 40), (std::vector{NodeId(2), NodeId(1)}));
  EXPECT_EQ(give_up(3, 40), (std::vector{NodeId(3), NodeId(2)}));
  EXPECT_EQ(give_up(4, 400), std::vector{NodeId(4)});
}

TEST_F(ComplaintsTest, TwoVotersMustComplainAboutTheSameLeaderAtOneTime) {
  const consensus::Configuration members({kLeader, NodeId(2), NodeId(3), NodeId(4)}, {NodeId(5)});
  complaints_.Hear(NodeId(3), kLeader, now_ - std::chrono::seconds(2));
  complaints_.Hear(NodeId(4), NodeId(2), now_);
  for (const uint64_t from : {1, 2, 2, 5}) complaints_.Hear(NodeId(from), kLeader, now_);
  EXPECT_TRUE(complaints_.Uphold(NodeId(2), kLeader, members, now_).empty());
  complaints_.Hear(NodeId(3), kLeader, now_);
  EXPECT_EQ(complaints_.Uphold(NodeId(2), kLeader, members, now_), std::vector{kLeader});
}

TEST_F(ComplaintsTest, OneComplaintIsEnoughAtANodeThatCanElectWithThoseLeftOut) {
  const consensus::Configuration members({NodeId(1), NodeId(2), NodeId(3), NodeId(4), NodeId(5)}, {});
  complaints_.Hear(NodeId(2), kLeader, now_);
  for (const uint64_t candidate : {1, 3, 6}) complaints_.OnCampaign(NodeId(candidate), now_);
  EXPECT_TRUE(complaints_.Uphold(NodeId(2), kLeader, members, now_).empty());
  complaints_.OnCampaign(NodeId(4), now_);
  EXPECT_TRUE(complaints_.Uphold(NodeId(5), kLeader, members, now_).empty()) << "node 2 may lie";
  EXPECT_EQ(complaints_.Uphold(NodeId(2), kLeader, members, now_), std::vector{kLeader});
}

}  // namespace
}  // namespace symbolon::node
