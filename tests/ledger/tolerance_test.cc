// The stewards decide how many voters may lie.

#include "tests/ledger/membership_fixture.h"

namespace symbolon::ledger {
namespace {

class Tolerance : public ::testing::Test {
 protected:
  // So many agencies, with one voter each.
  void Found(size_t voters) {
    Genesis genesis = fixtures::TestNetwork().genesis();
    const Agency model = genesis.registry.agencies.front();
    genesis.registry.agencies.clear();
    for (size_t i = 0; i < voters; ++i) {
      Agency& agency = genesis.registry.agencies.emplace_back(model);
      agency.id = "AAA-" + std::to_string(i);
      agency.nodes = {fixtures::MakeNode(i + 1, NodeKind::kVoter, "NODE-" + std::to_string(i + 1))};
    }
    now_ = MembershipAtGenesis(genesis, "genesis");
  }

  void Decide(const Action& action) {
    ASSERT_EQ(JudgeAction(now_, action), Verdict::kAccepted);
    now_ = AfterDecision(now_, {{now_.network, now_.version, action}, {}, {}}, ++index_, {});
  }

  // The voters and f after each step, as "4/1 ".
  std::string CarryOut() {
    std::string steps;
    while (const auto next = NextConfiguration(now_, fixtures::Well).configuration) {
      EXPECT_EQ(DecodeConfiguration(EncodeConfiguration(*next)).value(), *next);
      EXPECT_EQ(JudgeConfiguration(now_, *next), Verdict::kAccepted);
      now_ = AfterConfiguration(now_, *next, ++index_, {});
      steps += std::to_string(std::ranges::count(next->members, NodeKind::kVoter, &Member::kind)) + "/" +
               std::to_string(next->liars) + " ";
    }
    return steps;
  }

  Membership now_;
  uint64_t index_ = 0;
};

TEST_F(Tolerance, MovesByOneAndOnlyAsDecided) {
  Found(7);
  Configuration undecided = now_.in_force;
  undecided.liars = 1;
  EXPECT_EQ(JudgeConfiguration(now_, undecided), Verdict::kConfigurationNoStep);
  Decide(ChangeTolerance{2});
  EXPECT_EQ(JudgeAction(now_, RemoveNode{1}), Verdict::kChangeUnderWay);
  Configuration jump = NextConfiguration(now_, fixtures::Well).configuration.value();
  jump.liars = 2;
  EXPECT_EQ(JudgeConfiguration(now_, jump), Verdict::kConfigurationNoStep);
  EXPECT_EQ(CarryOut(), "7/1 7/2 ");
  Decide(ChangeTolerance{1});
  EXPECT_EQ(CarryOut(), "7/1 ");
  EXPECT_FALSE(DecodeProposal(EncodeProposal({now_.network, now_.version, ChangeTolerance{0}})).ok());
}

TEST_F(Tolerance, MoreThanThreeVotersRemainForEachLiar) {
  Found(4);
  EXPECT_EQ(JudgeAction(now_, ChangeTolerance{2}), Verdict::kTooFewVoters);
  Decide(ChangeTolerance{1});
  CarryOut();
  EXPECT_EQ(JudgeAction(now_, RemoveNode{4}), Verdict::kTooFewVoters);
  EXPECT_EQ(JudgeAction(now_, ChangeKind{4, NodeKind::kLearner}), Verdict::kTooFewVoters);
  Decide(AddNode{"AAA-3", fixtures::MakeNode(5, NodeKind::kVoter, "NODE-5")});
  EXPECT_EQ(CarryOut(), "4/1 5/1 4/1 ");
  EXPECT_EQ(JudgeAction(now_, RemoveNode{4}), Verdict::kAccepted);
}

TEST_F(Tolerance, CanBeWithdrawnUntilItIsInForce) {
  Found(4);
  Decide(ChangeTolerance{1});
  Decide(WithdrawChange{});
  EXPECT_EQ(now_.registry->liars, 0);
  EXPECT_TRUE(now_.IsCarriedOut());
}

}  // namespace
}  // namespace symbolon::ledger
