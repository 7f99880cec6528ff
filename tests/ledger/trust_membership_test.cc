// Whom a verifier believes when members come and go.

#include "ledger/proofs/trust.h"
#include "tests/ledger/membership_fixture.h"

namespace symbolon::ledger {
namespace {

using namespace fixtures;  // NOLINT(google-build-using-namespace)

class TrustMembership : public MembershipFixture {
 protected:
  // What anybody can hand over: the entries of the membership's history.
  std::vector<Bytes> History() {
    std::vector<Bytes> headers;
    for (uint64_t index : now().history) headers.push_back(ledger_.entries()[index - 1].header);
    return headers;
  }
  Trust Followed() {
    Trust trust = genesis_only_;
    for (const Bytes& header : History()) EXPECT_TRUE(trust.Follow(header).ok());
    return trust;
  }
  static Verdict Judge(const Trust& trust, const SignedHead& head) {
    const auto facts = trust.VerifyHead(head);
    return facts.ok() ? Verdict::kAccepted : facts.reason();
  }
  const Trust genesis_only_ = Get(Trust::FromGenesis(ledger_.network().genesis_bytes()));
};

TEST_F(TrustMembership, WhoFollowsTheHistoryComesToTheSameMembership) {
  Do(Add(4, kVoter));
  ledger_.AppendBatch(0, 3);
  Do(RemoveNode{1});
  Accept(Add(5));
  Accept(WithdrawChange{});
  EXPECT_TRUE(Followed().membership() == now());
}

TEST_F(TrustMembership, MajoritiesAreThoseOfTheTime) {
  const SignedHead by_two = ledger_.SignedNow({1, 2});
  const SignedHead too_few = ledger_.SignedNow({1});
  Do(ChangeKind{2, kLearner});
  Do(ChangeKind{3, kLearner});
  const SignedHead by_one = ledger_.SignedNow({1});
  const Trust trust = Followed();
  EXPECT_EQ(Judge(trust, by_two), Verdict::kAccepted);
  EXPECT_EQ(Judge(trust, too_few), Verdict::kTooFewSignatures);
  EXPECT_EQ(Judge(trust, by_one), Verdict::kAccepted);
  EXPECT_EQ(Judge(genesis_only_, by_one), Verdict::kVotersUnknown);
}

// S-54, G5: a voter that was decided on and cannot be reached does not stop heads.
TEST_F(TrustMembership, S54VotersInForceSignAndNotThoseDecided) {
  Accept(Add(4, kVoter, 2));  // in place of node 3
  EXPECT_EQ(Judge(Followed(), ledger_.SignedNow({1, 3})), Verdict::kAccepted);
  EXPECT_EQ(Judge(Followed(), ledger_.SignedNow({1, 4})), Verdict::kSignerNoVoter);
  ledger_.CarryOut();
  // From the head of the configuration's own size on, the new voters count.
  ASSERT_EQ(ledger_.state().MakeHead().voters_index, ledger_.state().applied_index());
  EXPECT_EQ(Judge(Followed(), ledger_.SignedNow({1, 4})), Verdict::kAccepted);
  EXPECT_EQ(Judge(Followed(), ledger_.SignedNow({1, 3})), Verdict::kSignerNoLongerVoter);
  Head head = ledger_.state().MakeHead();
  head.voters_index = 0;
  EXPECT_EQ(Judge(Followed(), ledger_.SignedBy({1, 3}, head, 1)), Verdict::kVotersOutdated);
}

TEST_F(TrustMembership, ALearnerDoesNotSign) {
  Do(Add(4));
  EXPECT_EQ(Judge(Followed(), ledger_.SignedNow({1, 2, 4})), Verdict::kSignerNoVoter);
}

// Nodes 2 and 3 were a majority. Once removed, they sign an old state with a new time.
TEST_F(TrustMembership, RemovedVotersCannotKeepAnOldStateFresh) {
  ledger_.AppendBatch(0, 1);
  const SignedHead old = ledger_.SignedNow();
  Do(Add(4, kVoter, 1));
  Do(Add(5, kVoter, 2));
  Do(RemoveNode{2});
  Do(RemoveNode{3});
  const uint64_t replaced_at = ledger_.now_ms();
  ledger_.AppendBatch(0, 1);
  const SignedHead newest = ledger_.SignedNow();
  const SignedHead forged = ledger_.SignedBy({2, 3}, old.head, ledger_.now_ms() + 1);

  Trust trust = Followed();
  // The state counts as known until others took over.
  EXPECT_LE(trust.VerifyHead(forged)->time_ms, replaced_at);
  ASSERT_TRUE(trust.SetDate(newest).ok());
  EXPECT_EQ(Judge(trust, forged), Verdict::kVotersOutdated);
  EXPECT_EQ(Judge(trust, old), Verdict::kAccepted);
  ASSERT_TRUE(trust.SetDate(old).ok());
  EXPECT_EQ(trust.date()->head, newest);  // the larger one stays
  EXPECT_EQ(Judge(genesis_only_, newest), Verdict::kVotersUnknown);
}

TEST_F(TrustMembership, NothingIsLeftOutOrPutInBetween) {
  Do(Add(4));
  Do(Add(5));
  const std::vector<Bytes> history = History();
  ASSERT_EQ(history.size(), 4u);
  for (size_t left_out = 0; left_out + 1 < history.size(); ++left_out) {
    Trust trust = genesis_only_;
    bool all = true;
    for (size_t i = 0; i < history.size(); ++i) {
      if (i != left_out && !trust.Follow(history[i]).ok()) all = false;
    }
    EXPECT_FALSE(all) << left_out;
  }
  Trust trust = Followed();
  EXPECT_FALSE(trust.Follow(history.back()).ok());  // twice
  EXPECT_FALSE(trust.Follow("rubbish").ok());
  ledger_.AppendNoOp();
  EXPECT_FALSE(trust.Follow(ledger_.entries().back().header).ok());
  ledger_.AppendDecision(RemoveNode{4}, {0});  // signed by one steward of two
  EXPECT_FALSE(trust.Follow(ledger_.entries().back().header).ok());
}

// Two decisions were signed for one version of the registry. The second is void. Its entry does not show that.
TEST_F(TrustMembership, AHeadShowsThatADecisionWasFollowedThatLost) {
  const TestTransaction first = ledger_.Decision(Add(4));
  const TestTransaction second = ledger_.Decision(Add(5));
  ASSERT_EQ(ledger_.Append(first).verdict, Verdict::kAccepted);
  const SignedHead after_first = ledger_.SignedNow();
  ASSERT_EQ(ledger_.Append(second).verdict, Verdict::kOtherRegistryVersion);
  Trust misled = genesis_only_;
  ASSERT_TRUE(misled.Follow(ledger_.entries().back().header).ok());
  EXPECT_EQ(Judge(misled, after_first), Verdict::kRegistryDiffers);
  EXPECT_EQ(Judge(misled, ledger_.SignedNow()), Verdict::kRegistryDiffers);
  EXPECT_FALSE(Followed().VerifyHead(ledger_.SignedNow())->newer_registry);
}

}  // namespace
}  // namespace symbolon::ledger
