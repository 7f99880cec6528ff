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

  identity::PresentationResult Result(ledger::Status status, uint64_t size, uint64_t age_s) const {
    identity::PresentationFacts facts;
    facts.status = status;
    facts.head = {size, world_.now_ms - age_s * 1000, {}};
    return {JudgeStatus(facts, {.now_ms = world_.now_ms}), "", facts};
  }
  std::string_view OfCode(ledger::Status status, uint64_t size, uint64_t age_s) {
    return OfCode(Result(status, size, age_s), {world_.size, world_.now_ms}, {});
  }
  std::string_view OfCode(identity::PresentationResult record, const NewestKnownHead& newest,
                          identity::VerifyOptions limits) const {
    limits.now_ms = world_.now_ms;
    const VerdictPart age = JudgeAge(AgeOf(record.facts->head, newest, limits.now_ms), limits, record);
    return Join({record, {age}})->reason.name();
  }

  offline::StatusWorld world_{10};
  ledger::Trust trust_ = *ledger::Trust::FromGenesis(world_.members.network().genesis_bytes());
  ShowingNode node_;
};

TEST_F(FreshnessTest, GreenEndsAMinuteBehindAndRedStays) {
  EXPECT_EQ(OfCode(ledger::Status::kValid, world_.size - 1, 60), "accepted");
  EXPECT_EQ(OfCode(ledger::Status::kValid, world_.size - 1, 61), "too_old");
  EXPECT_EQ(OfCode(ledger::Status::kSuspended, world_.size - 1, 600), "suspended");
  EXPECT_EQ(OfCode(ledger::Status::kValid, world_.size, 600), "accepted") << "the network is quiet";
}

TEST_F(FreshnessTest, AStatusIsAsOldAsTheNewestHeadThatShowsNoChange) {
  const auto head = [&](uint64_t age_s) {
    return NewestKnownHead{world_.size, world_.now_ms - age_s * 1000, /*is_cut_off=*/true, age_s * 1000};
  };
  const identity::PresentationResult of_last_week =
      Result(ledger::Status::kValid, world_.size, uint64_t{7} * 86400);
  EXPECT_EQ(OfCode(of_last_week, head(60), {}), "accepted");
  EXPECT_EQ(OfCode(of_last_week, head(61), {}), "too_old");
  EXPECT_EQ(OfCode(of_last_week, head(3600), {.accepts_old_status = true}), "accepted");
  EXPECT_EQ(OfCode(Result(ledger::Status::kValid, world_.size - 1, 61), head(31), {}), "too_old");
  EXPECT_EQ(OfCode(Result(ledger::Status::kValid, world_.size, 61), {.is_cut_off = true}, {}), "too_old");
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
