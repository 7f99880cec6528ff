#include "client/nodes/receipt_check.h"

#include <gmock/gmock.h>

#include <filesystem>

#include "client/nodes/status_change.h"
#include "files/key_file.h"
#include "tests/client/test_node.h"

namespace symbolon {
namespace {

using ledger::fixtures::TestNetwork;
using testing::HasSubstr;

class ReceiptCheckTest : public testing::Test {
 protected:
  ReceiptCheckTest() {
    std::string path = (std::filesystem::temp_directory_path() / "symbolon-test-XXXXXX").string();
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    profile_.agency = TestNetwork::AgencyId(0);
    profile_.batch_key_id = 1;
    profile_.batch_key_file = (folder_ / "batch.key").string();
    EXPECT_TRUE(files::WriteKeyFile(profile_.batch_key_file, TestNetwork::BatchKeyOf(0)).ok());
    node_.ledger.AppendBatch(0, 3);                                               // entry 1
    node_.ledger.AppendStatus(0, {{2, ledger::Status::kRevoked, std::nullopt}});  // entry 2
  }
  ~ReceiptCheckTest() override {
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  absl::StatusOr<api::Submitted> Revoke(uint64_t number) {
    return SubmitStatusChange(profile_, node_, trust_, {{number, ledger::Status::kRevoked, std::nullopt}});
  }
  absl::Status Check(const api::Submitted& answer, ByteView sent) {
    return CheckReceipt(answer, sent, node_, trust_).status();
  }

  std::filesystem::path folder_;
  ClientProfile profile_;
  TestNode node_;
  ledger::Trust trust_ = *ledger::Trust::FromGenesis(node_.ledger.network().genesis_bytes());
};

TEST_F(ReceiptCheckTest, ARevocationIsBelievedWhenItIsProved) {
  const auto done = Revoke(0);
  ASSERT_TRUE(done.ok()) << done.status();
  EXPECT_EQ(done->entry_index, 3u);
}

// A leader drops the revocation and answers with an entry that the ledger holds: another revocation, or any
// other.
TEST_F(ReceiptCheckTest, ARevocationIsNotBelievedForTheReceiptOfAnotherEntry) {
  for (const uint64_t other : {1, 2}) {
    node_.lies_with = other;
    const auto done = Revoke(0);
    ASSERT_FALSE(done.ok()) << other;
    EXPECT_THAT(std::string(done.status().message()),
                testing::AllOf(HasSubstr("nothing is proved to have happened"), HasSubstr("AAA-REG-1"),
                               HasSubstr("another node")));
  }
  node_.lies_with.reset();
  EXPECT_TRUE(Revoke(0).ok());  // sent again, to a node that does not lie
}

TEST_F(ReceiptCheckTest, TheSameBytesUnderAnotherKindOfEntryAreNotTheTransaction) {
  const auto status =
      ledger::fixtures::MakeStatus(node_.ledger.network(), 0, 3, {{0, ledger::Status::kRevoked, {}}});
  for (const ledger::Kind kind :
       {ledger::Kind::kGovernance, ledger::Kind::kConfiguration, ledger::Kind::kNoOp}) {
    node_.ledger.Append({kind, status.payload, "", 0});
    const uint64_t index = node_.ledger.entries().size();
    EXPECT_FALSE(Check({.receipt = EncodeReceipt(node_.ledger.MakeReceipt(index))}, status.payload).ok());
  }
}

TEST_F(ReceiptCheckTest, ADecisionMayHaveBeenTakenWithOtherSignatures) {
  const auto decided = node_.ledger.Decision(ledger::RemoveNode{3}, {0, 1});
  const auto sent = node_.ledger.Decision(ledger::RemoveNode{3}, {1, 2});
  const auto other = node_.ledger.Decision(ledger::RemoveNode{2}, {0, 1});
  const auto answer = node_.SubmitDecision(decided.payload);
  ASSERT_TRUE(answer.ok());
  EXPECT_TRUE(Check(*answer, sent.payload).ok());
  EXPECT_FALSE(Check(*answer, other.payload).ok());
}

TEST_F(ReceiptCheckTest, TheReceiptOfADecisionWithASpoiledSignatureProvesNothing) {
  const Bytes sent = node_.ledger.Decision(ledger::RemoveNode{3}, {0, 1}).payload;
  Bytes spoiled = sent;
  spoiled[spoiled.size() - 40] ^= 1;
  ASSERT_FALSE(node_.SubmitDecision(spoiled).ok());
  node_.lies_with = node_.ledger.entries().size();
  const auto answer = node_.SubmitDecision(sent);
  ASSERT_TRUE(answer.ok());
  EXPECT_FALSE(Check(*answer, sent).ok());
}

TEST_F(ReceiptCheckTest, AReceiptNeedsTheSignaturesOfAMajority) {
  const Bytes sent = ledger::DecodeEntryHeader(node_.ledger.entries()[1].header)->payload;
  ledger::Receipt receipt = node_.ledger.MakeReceipt(2);
  EXPECT_TRUE(Check({.receipt = EncodeReceipt(receipt)}, sent).ok());
  receipt.head.signatures.resize(1);
  EXPECT_FALSE(Check({.receipt = EncodeReceipt(receipt)}, sent).ok());
  EXPECT_FALSE(Check({}, sent).ok());
}

TEST_F(ReceiptCheckTest, WithFiveVotersAndOneLiarAReceiptNeedsFourSignatures) {
  TestNode node(/*agencies=*/5);
  ledger::Trust trust = *ledger::Trust::FromGenesis(node.ledger.network().genesis_bytes());
  node.ledger.AppendBatch(0, 3);
  node.ledger.AppendDecision(ledger::ChangeTolerance{1});
  ASSERT_EQ(node.ledger.CarryOut(), 1);
  const auto check = [&](size_t signatures) {
    ledger::Receipt receipt = node.ledger.MakeReceipt(1);
    receipt.head.signatures.resize(signatures);
    const Bytes sent = ledger::DecodeEntryHeader(receipt.entry_header)->payload;
    return CheckReceipt({.receipt = EncodeReceipt(receipt)}, sent, node, trust).status();
  };
  EXPECT_EQ(check(4), absl::OkStatus());
  EXPECT_THAT(check(3).ToString(), HasSubstr("quorum"));
}

TEST_F(ReceiptCheckTest, ReceiptsOfLaterVotersAreBelievedWhenTheMembersProveThem) {
  node_.ledger.AppendDecision(ledger::AddNode{
      TestNetwork::AgencyId(0), ledger::fixtures::MakeNode(4, ledger::NodeKind::kVoter, "AAA-REG-2")});
  node_.ledger.CarryOut();
  EXPECT_TRUE(Revoke(0).ok());
  EXPECT_EQ(trust_.membership().voters_index, node_.ledger.state().membership().voters_index);
}

}  // namespace
}  // namespace symbolon
