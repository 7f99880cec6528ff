// The rule of freshness where no newer status can be had. tests/system/unwell_test.py has the cases with nodes.

#include "client/online/freshness.h"

#include <gtest/gtest.h>

#include "client/nodes/connect.h"
#include "tests/client/status_world.h"
#include "tests/client/test_node.h"

namespace symbolon {
namespace {

class FreshnessTest : public testing::Test {
 protected:
  struct ShowingNode : SilentNode {
    std::string NodeName() const override { return "OWN-MIRROR"; }
    absl::StatusOr<api::NewestHead> Head() override { return api::NewestHead{head, ""}; }
    Bytes head;
  };

  void SetUp() override { ASSERT_TRUE(rule_.watch().Check(node_, {{world_.Head(), world_.now_ms}}).ok()); }

  identity::PresentationResult Result(ledger::Status status, uint64_t size, uint64_t age_s) const {
    identity::PresentationFacts facts;
    facts.status = status;
    facts.head = {size, world_.now_ms - age_s * 1000, {}};
    return {JudgeStatus(facts, {.now_ms = world_.now_ms}), "", facts};
  }
  std::string_view OfCode(ledger::Status status, uint64_t size, uint64_t age_s) {
    const identity::PresentationResult record = Result(status, size, age_s);
    return Join({record, {JudgeLag(record.facts->head, rule_.NewestHead(trust_))}})->reason.name();
  }

  offline::StatusWorld world_{10};
  ledger::Trust trust_ = *ledger::Trust::FromGenesis(world_.members.network().genesis_bytes());
  ShowingNode node_;
  FreshnessRule rule_{ClientProfile()};
};

TEST_F(FreshnessTest, GreenEndsAMinuteBehindAndRedStays) {
  EXPECT_EQ(OfCode(ledger::Status::kValid, world_.size - 1, 60), "accepted");
  EXPECT_EQ(OfCode(ledger::Status::kValid, world_.size - 1, 61), "too_old");
  EXPECT_EQ(OfCode(ledger::Status::kSuspended, world_.size - 1, 600), "suspended");
  EXPECT_EQ(OfCode(ledger::Status::kValid, world_.size, 600), "accepted") << "the network is quiet";
}

TEST_F(FreshnessTest, OneNodeCannotMakeUpANewerHead) {
  const auto size_of = [&](const ledger::SignedHead& head) {
    node_.head = EncodeSignedHead(trust_.network(), head);
    return AskForHead({}, node_, trust_).size;
  };
  ledger::SignedHead head = world_.Head();
  EXPECT_EQ(size_of(head), world_.size);
  head.signatures.resize(1);
  EXPECT_EQ(size_of(head), 0u);
}

}  // namespace
}  // namespace symbolon
