#include "client/nodes/silent_nodes.h"

#include <gtest/gtest.h>

#include <atomic>
#include <thread>

#include "client/nodes/any_node.h"
#include "tests/client/test_node.h"

namespace symbolon {
namespace {

class SilentNodesTest : public testing::Test {
 protected:
  static constexpr std::chrono::milliseconds kLongWait{5};

  absl::Status Answer(const std::string& node) const {
    if (node != "OWN-1" || !is_frozen_) return absl::OkStatus();
    std::this_thread::sleep_for(kLongWait);
    return absl::DeadlineExceededError("frozen");
  }

  void AwaitSilence(bool is_silent) const {
    while (silent_->Check("OWN-1").ok() == is_silent) std::this_thread::sleep_for(kLongWait);
  }

  // Returns the names of the nodes that a new client asks.
  std::string Asked(const std::vector<std::string>& names) {
    struct Named : SilentNode {
      std::string NodeName() const override { return name; }
      std::string name;
    };
    std::vector<std::unique_ptr<api::Client>> nodes;
    for (const std::string& name : names) {
      auto node = std::make_unique<Named>();
      node->name = name;
      nodes.push_back(std::move(node));
    }
    std::string asked;
    const auto check = [&](api::Client& node) {
      asked += node.NodeName() + " ";
      return Answer(node.NodeName());
    };
    const auto no_others = [] { return std::vector<std::unique_ptr<api::Client>>(); };
    CheckNodeNow(*AskAny(std::move(nodes), check, no_others, {}, NoNote, silent_)).IgnoreError();
    return asked;
  }

  std::atomic<bool> is_frozen_ = true;
  const std::shared_ptr<SilentNodes> silent_ =
      std::make_shared<SilentNodes>([this](const std::string& node) { return Answer(node); }, kLongWait);
};

TEST_F(SilentNodesTest, ASilentNodeIsAskedLastUntilItReturns) {
  EXPECT_EQ(Asked({"OWN-1", "OTHER-1"}), "OWN-1 OTHER-1 ");
  AwaitSilence(true);
  EXPECT_EQ(Asked({"OWN-1", "OTHER-1"}), "OTHER-1 ");
  EXPECT_EQ(Asked({"OWN-1"}), "OWN-1 ");
  is_frozen_ = false;
  AwaitSilence(false);
  EXPECT_EQ(Asked({"OWN-1", "OTHER-1"}), "OWN-1 ");
}

TEST(OutsideTheIssuersState, ANodeThatWasJustAwayIsNotWaitedForAgain) {
  struct Answering : SilentNode {
    std::string NodeName() const override { return "OTHER-1"; }
  };
  std::vector<std::unique_ptr<api::Client>> nodes;
  nodes.push_back(std::make_unique<SilentNode>());
  nodes.push_back(std::make_unique<Answering>());
  int waits = 0;
  const auto check = [&](api::Client& node) {
    if (node.NodeName() == "OTHER-1") return absl::OkStatus();
    ++waits;
    return absl::UnavailableError("away");
  };
  const auto no_others = [] { return std::vector<std::unique_ptr<api::Client>>(); };
  const auto agency_of = [](const std::string& node) { return node == "OTHER-1" ? "KEN-REG" : ""; };
  const auto any = AskAny(std::move(nodes), check, no_others, {.agency_of = agency_of});
  ASSERT_TRUE(CheckNodeNow(*any).ok());
  EXPECT_TRUE(absl::IsUnavailable(VerifyOutside(*any, "KEN-PASS", 1, {}).status()));
  EXPECT_EQ(waits, 1);
}

}  // namespace
}  // namespace symbolon
