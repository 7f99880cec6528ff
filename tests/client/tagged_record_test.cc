#include "client/online/tagged_record.h"

#include <gtest/gtest.h>

#include "tests/ledger/fixtures.h"

namespace symbolon {
namespace {

using ledger::fixtures::DigestOf;
using ledger::fixtures::Get;
using ledger::fixtures::TestLedger;

// AAA-REG attests 0 to 4, and BBB-REG 5 to 9. Both give their second record the same tag, because BBB-REG has copied it.
class TaggedRecordTest : public testing::Test {
 protected:
  void SetUp() override {
    ledger_.AppendBatch(0, 5);
    ledger_.AppendBatch(1, 5);
    for (const size_t agency : {0, 1}) {
      std::vector<std::vector<ledger::LookupTag>> tags(5);
      tags[1] = {tag_};
      ASSERT_EQ(ledger_.AppendTags(agency, 5 * agency, std::move(tags)).verdict, ledger::Verdict::kAccepted);
    }
  }
  // As an honest node shows it.
  api::TagMatch Match(uint64_t number) {
    api::TagMatch match;
    match.attestation_number = number;
    match.attestation.proof = EncodeAttestationProof(ledger_.MakeProof(number));
    match.attestation.commitment = Bytes(View(ledger_.CommitmentOf(number)));
    match.tag_proof = EncodeTagProof(ledger_.MakeTagProof(number < 5 ? 3 : 4, number));
    return match;
  }
  absl::StatusOr<std::optional<identity::PresentationResult>> Read(const api::TagMatch& match) const {
    return ReadTagMatch(match, tag_, "AAA-REG", 1, trust_);
  }

  TestLedger ledger_;
  const ledger::Trust trust_ = Get(ledger::Trust::FromGenesis(ledger_.network().genesis_bytes()));
  const ledger::LookupTag tag_{2, DigestOf("the tag of somebody")};
};

TEST_F(TaggedRecordTest, IsProvedWithItsStatus) {
  const auto valid = Read(Match(1));
  ASSERT_TRUE(valid.ok() && *valid) << valid.status();
  EXPECT_EQ((*valid)->facts->attestation_number, 1u);
  EXPECT_EQ((*valid)->facts->issuer, "AAA-REG");
  EXPECT_EQ((*valid)->facts->status, ledger::Status::kValid);
  ledger_.AppendStatus(0, {{1, ledger::Status::kRevoked, std::nullopt}});
  EXPECT_EQ((*Read(Match(1)))->reason, PaperReason::kRevoked);
}

TEST_F(TaggedRecordTest, ACopiedTagLeadsToNobody) {
  const auto copied = Read(Match(6));
  ASSERT_TRUE(copied.ok()) << copied.status();
  EXPECT_FALSE(copied->has_value());
}

TEST_F(TaggedRecordTest, ANodeCannotShowSomebodyElse) {
  api::TagMatch other = Match(2);
  EXPECT_TRUE(absl::IsDataLoss(Read(other).status())) << "it has no such tag";
  other = Match(2);
  other.tag_proof = Match(1).tag_proof;
  EXPECT_TRUE(absl::IsDataLoss(Read(other).status()));
  other = Match(1);
  other.attestation_number = 2;
  EXPECT_TRUE(absl::IsDataLoss(Read(other).status()));
  other = Match(1);
  other.attestation.commitment.pop_back();
  EXPECT_TRUE(absl::IsDataLoss(Read(other).status()));
}

}  // namespace
}  // namespace symbolon
