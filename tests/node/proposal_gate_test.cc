#include "node/proposing/proposal_gate.h"

#include <gmock/gmock.h>

#include <deque>

#include "tests/node/hand_runtime.h"

namespace symbolon::node {
namespace {

using std::chrono::milliseconds;
using testing::ElementsAre;

// A gate whose event loop, heads and time are played by the test. A client is a number.
class ProposalGateTest : public testing::Test {
 protected:
  static constexpr milliseconds kRound{10};

  void Send(std::initializer_list<uint32_t> clients, size_t bytes = 300) {
    for (const uint32_t client : clients)
      gate_.Add({"TH", client}, bytes, [this](consensus::Raft*) { ++rounds_.back(); });
  }

  // The oldest open round ends after this time. Without a Raft, any head covers its proposals.
  void EndRound(milliseconds duration = kRound) {
    ASSERT_FALSE(posted_.empty()) << "no round has begun";
    runtime_.Pass(duration);
    rounds_.push_back(0);
    const ProposalGate::Task round = std::move(posted_.front());
    posted_.pop_front();
    round(nullptr);
  }

  void Wait(milliseconds duration) {
    runtime_.Pass(duration);
    runtime_.Turn(WorkerKind::kAnswers);
  }

  // Client 1 and the clients 2 to 5 take turns, until the gate has joined them in one open round.
  void MakeFiveBusy() {
    Send({1, 2, 3, 4, 5});
    for (int i = 0; i < 2; ++i) {
      EndRound();
      Send({1});
      EndRound();
      Send({2, 3, 4, 5});
    }
    rounds_.clear();
  }

  HandRuntime runtime_;
  std::deque<ProposalGate::Task> posted_;
  std::vector<int> rounds_;  // how many proposals each ended round had
  ProposalGate gate_{&runtime_, [this](ProposalGate::Task task) {
                       posted_.push_back(std::move(task));
                       return true;
                     }};
};

TEST_F(ProposalGateTest, BusyClientsComeToShareOneRound) {
  MakeFiveBusy();
  EndRound();
  Send({5, 4, 3, 2, 1});
  EndRound();
  EXPECT_THAT(rounds_, ElementsAre(5, 5));
}

TEST_F(ProposalGateTest, NobodyWaitsForAClientThatIsBackBeforeTheGateHearsOfTheHead) {
  MakeFiveBusy();
  Send({1});
  EndRound();
  Send({2, 3, 4, 5});
  EXPECT_EQ(posted_.size(), 1U);
}

TEST_F(ProposalGateTest, FewClientsNeverWaitForEachOther) {
  Send({1, 2, 3});
  for (int i = 0; i < 3; ++i) {
    EndRound();
    Send({1});
    EndRound();
    Send({2, 3});
  }
  EXPECT_THAT(rounds_, ElementsAre(1, 2, 1, 2, 1, 2));
}

TEST_F(ProposalGateTest, NobodyWaitsInADistantNetwork) {
  MakeFiveBusy();
  EndRound(milliseconds(200));
  Send({1});
  EXPECT_EQ(posted_.size(), 1U);
}

TEST_F(ProposalGateTest, NobodyWaitsForClientsThatWriteOnce) {
  Send({0});
  for (uint32_t next = 1; next < 20; next += 5) {
    Send({next, next + 1, next + 2, next + 3, next + 4});
    EndRound();
    EXPECT_EQ(posted_.size(), 1U);
  }
}

TEST_F(ProposalGateTest, ClientsThatReturnLateCostOneRoundOnce) {
  MakeFiveBusy();
  EndRound();
  Send({6});
  Wait(kRound - milliseconds(1));
  EXPECT_TRUE(posted_.empty());
  Wait(milliseconds(2));
  Send({1, 2, 3, 4, 5});
  EndRound();
  EndRound();
  Send({7});
  EndRound();
  EXPECT_THAT(rounds_, ElementsAre(5, 1, 5, 1));
}

TEST_F(ProposalGateTest, ALargeBatchDoesNotWaitForARoundsEnd) {
  Send({1, 2});
  Send({3}, size_t{128} << 10);
  EXPECT_EQ(posted_.size(), 2U);
}

TEST_F(ProposalGateTest, ATickEndsTheWaitBehindARound) {
  Send({1, 2});
  gate_.OnTick();
  EXPECT_EQ(posted_.size(), 2U);
}

TEST_F(ProposalGateTest, ATickSparesARoundOfBusyClientsWhileItIsQuick) {
  MakeFiveBusy();
  Send({6});
  gate_.OnTick();
  EXPECT_EQ(posted_.size(), 1U);
  runtime_.Pass(ProposalGate::kQuickRound);
  gate_.OnTick();
  EXPECT_EQ(posted_.size(), 2U);
}

TEST_F(ProposalGateTest, AStoppedGateHoldsNothing) {
  MakeFiveBusy();
  EndRound();
  Send({1, 2, 3, 4});
  gate_.Stop();
  EndRound();
  Send({5});
  EndRound();
  EXPECT_THAT(rounds_, ElementsAre(5, 4, 1));
}

}  // namespace
}  // namespace symbolon::node
