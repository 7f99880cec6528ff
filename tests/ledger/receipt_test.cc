#include "ledger/proofs/receipt.h"

#include <gtest/gtest.h>

#include "tests/ledger/bodies.h"
#include "tests/ledger/fixtures.h"
#include "tests/ledger/mutations.h"

namespace symbolon::ledger {
namespace {

using fixtures::Get;
using fixtures::TestLedger;
using fixtures::TestNetwork;

class ReceiptTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ledger_.AppendNoOp();
    ledger_.AppendBatch(0, 3);
    ledger_.AppendStatus(0, {{1, Status::kRevoked, std::nullopt}});
  }
  Verdict Judge(const Receipt& receipt) const {
    const auto facts = VerifyReceipt(receipt, trust_);
    return facts.ok() ? Verdict::kAccepted : facts.reason();
  }
  // Of a receipt for a transaction that the nodes reject: the ledger holds it all the same.
  Verdict JudgeRejected(const fixtures::TestTransaction& transaction) {
    EXPECT_NE(ledger_.Append(transaction).verdict, Verdict::kAccepted);
    return Judge(ledger_.MakeReceipt(ledger_.state().applied_index()));
  }

  TestLedger ledger_;
  const Trust trust_ = Get(Trust::FromGenesis(ledger_.network().genesis_bytes()));
};

TEST_F(ReceiptTest, VerifiesOfflineAndSaysWhatItProves) {
  const auto batch = VerifyReceipt(ledger_.MakeReceipt(2), trust_);
  ASSERT_TRUE(batch.ok()) << batch.message();
  EXPECT_EQ(batch->entry.index, 2u);
  EXPECT_EQ(batch->batch->header.issuer, "AAA-REG");
  EXPECT_EQ(batch->head.size, 3u);
  for (uint64_t other : {1, 3}) {
    const auto facts = VerifyReceipt(ledger_.MakeReceipt(other), trust_);
    ASSERT_TRUE(facts.ok()) << facts.message();
    EXPECT_FALSE(facts->batch.has_value());
  }
}

TEST_F(ReceiptTest, HasOneEncodingAndEveryBitMatters) {
  const Receipt receipt = ledger_.MakeReceipt(2);
  const Bytes bytes = EncodeReceipt(receipt);
  EXPECT_EQ(Get(DecodeReceipt(bytes)), receipt);
  fixtures::ForEachMutation(
      bytes,
      [&](const Bytes& changed, const std::string& how) {
        const auto decoded = DecodeReceipt(changed);
        if (!decoded.ok()) return;
        EXPECT_EQ(EncodeReceipt(*decoded), changed) << how;
        EXPECT_NE(Judge(*decoded), Verdict::kAccepted) << how;
      },
      fixtures::Flip::kOneBitOfEachByte);
}

TEST_F(ReceiptTest, EachWrongPartHasItsReason) {
  const auto expect = [&](Verdict reason, auto change) {
    Receipt receipt = ledger_.MakeReceipt(2);
    change(receipt);
    EXPECT_EQ(Judge(receipt), reason) << VerdictName(reason);
  };
  expect(Verdict::kExtraHash, [](Receipt& r) { r.ledger_path.emplace_back(); });
  expect(Verdict::kMissingHash, [](Receipt& r) { r.ledger_path.pop_back(); });
  expect(Verdict::kBadHeadSignature, [](Receipt& r) { r.status_root[0] ^= 1; });
  expect(Verdict::kMalformedEntry, [](Receipt& r) { r.entry_header = "rubbish"; });
  // An entry past the head's size.
  const Receipt old = ledger_.MakeReceipt(2);
  ledger_.AppendNoOp();
  expect(Verdict::kNotInHead, [&](Receipt& r) {
    r = old;
    r.entry_header = ledger_.entries().back().header;
  });
}

TEST_F(ReceiptTest, AnotherNetworksVerifierRefusesIt) {
  // The same nodes with the same keys, but another granularity of issue times.
  const Trust other = Get(Trust::FromGenesis(TestNetwork(3, 1).genesis_bytes()));
  EXPECT_EQ(VerifyReceipt(ledger_.MakeReceipt(2), other).reason(), Verdict::kBadHeadSignature);
}

TEST_F(ReceiptTest, WhatItsSignerHadNoRightToSignGetsNoReceiptThatVerifies) {
  fixtures::BatchOptions options;
  options.sequence = ledger_.state().ExpectedSequence("AAA-REG", 1);
  fixtures::TestTransaction batch = MakeBatch(ledger_.network(), options);
  batch.payload.back() ^= 1;
  EXPECT_EQ(JudgeRejected(batch), Verdict::kBadSignature);
  options.record_type = 2;
  EXPECT_EQ(JudgeRejected(MakeBatch(ledger_.network(), options)), Verdict::kRecordTypeNotAllowed);
  EXPECT_EQ(JudgeRejected({Kind::kStatus, "rubbish", "", 0}), Verdict::kMalformedEntry);
}

TEST_F(ReceiptTest, AnOldTrustSaysThatItIsOldOnlyWhereItMatters) {
  const ChangeAddress decision{3, "elsewhere.example:1"};
  ASSERT_EQ(ledger_.AppendDecision(decision).verdict, Verdict::kAccepted);
  const auto facts = VerifyReceipt(ledger_.MakeReceipt(2), trust_);
  ASSERT_TRUE(facts.ok()) << facts.message();
  EXPECT_TRUE(facts->head.newer_registry);

  fixtures::BatchOptions options;
  options.key_id = 3;
  const fixtures::TestTransaction by_unknown_key = MakeBatch(ledger_.network(), options);
  EXPECT_EQ(JudgeRejected(by_unknown_key), Verdict::kTrustOutdated);
  Trust followed = trust_;
  ASSERT_TRUE(followed.Follow(ledger_.entries()[3].header).ok());
  EXPECT_EQ(VerifyReceipt(ledger_.MakeReceipt(5), followed).reason(), Verdict::kUnknownKey);
}

TEST_F(ReceiptTest, ACommitmentIsAtOnePlaceOfTheBatch) {
  const DecodedEntry entry = DecodeEntry(ledger_.entries()[1].header, ledger_.entries()[1].body);
  const BatchHeader& batch = entry.payload.batch()->header;
  const MemoryTree tree(CommitmentLeafHashes(*entry.payload.body));
  const Digest commitment = ledger_.CommitmentOf(1);
  EXPECT_EQ(CheckCommitment(batch, 1, commitment, tree.Inclusion(1)), std::nullopt);
  EXPECT_EQ(CheckCommitment(batch, 0, commitment, tree.Inclusion(1))->reason, Verdict::kNotThisRecord);
  EXPECT_EQ(CheckCommitment(batch, 3, commitment, tree.Inclusion(1))->reason, Verdict::kNotInBatch);
}

}  // namespace
}  // namespace symbolon::ledger
