#include "client/nodes/head_memory.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "client/files.h"
#include "client/nodes/any_node.h"
#include "files/atomic_file.h"
#include "ledger/merkle/memory_tree.h"
#include "ledger/proofs/evidence.h"
#include "tests/client/test_node.h"

namespace symbolon {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// Shows its ledger as these nodes have signed it.
class ShowingNode final : public TestNode {
 public:
  absl::StatusOr<api::NewestHead> Head() override {
    if (!has_head) return absl::UnavailableError("no head is final yet: ask again");
    return api::NewestHead{EncodeSignedHead(ledger.network().id(), ledger.SignedNow(signers)), "", {}};
  }
  absl::StatusOr<api::MembershipState> Membership(uint64_t after_index) override {
    return hides_members ? api::MembershipState() : TestNode::Membership(after_index);
  }
  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t first, uint64_t second) override {
    return Tree().Consistency(first, second);
  }
  absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t index, uint64_t size) override {
    return Tree().InclusionAt(index - 1, size);
  }
  absl::Status ReadEntries(uint64_t first, uint64_t,
                           const std::function<absl::Status(api::LedgerEntry)>& on_entry) override {
    return on_entry({.header = ledger.entries()[first - 1].header, .body = ""});
  }

  std::vector<uint64_t> signers = {1, 2};
  bool has_head = true, hides_members = false;

 private:
  ledger::MemoryTree Tree() const {
    ledger::MemoryTree tree;
    for (const auto& entry : ledger.entries()) tree.Append(entry.outcome.leaf_hash);
    return tree;
  }
};

// Its machine refuses connections.
class GoneNode final : public SilentNode {
 public:
  absl::StatusOr<api::NewestHead> Head() override { return Refuse(); }
  absl::StatusOr<uint64_t> NextSequence(const std::string&, uint32_t) override { return Refuse(); }

  int calls = 0;

 private:
  absl::Status Refuse() {
    ++calls;
    return absl::UnavailableError("Connection refused");
  }
};

class HeadMemoryTest : public ::testing::Test {
 protected:
  HeadMemoryTest() {
    std::filesystem::create_directories(folder_);
    profile_.genesis_file = folder_ + "/genesis";
    profile_.members_file = folder_ + "/members";
    profile_.evidence_file = folder_ + "/evidence";
    EXPECT_TRUE(
        files::WriteFileAtomically(profile_.genesis_file, node_.ledger.network().genesis_bytes()).ok());
    node_.ledger.AppendNoOp();
    node_.ledger.AppendBatch(0, 1);
  }
  ~HeadMemoryTest() override { std::filesystem::remove_all(folder_); }

  // As the next command finds it.
  absl::Status Check(ShowingNode& node) {
    auto trust = LoadTrust(profile_);
    return trust.ok() ? HeadMemory(profile_, *std::move(trust)).Check(node) : trust.status();
  }
  uint64_t Remembered() const { return LoadTrust(profile_)->date()->head.head.size; }
  // Batch key 1 of the first agency is valid no more.
  static void EndKey(ledger::fixtures::TestLedger& ledger) {
    ledger::Agency terms = *ledger.state().registry().FindAgency("AAA-REG");
    terms.nodes.clear();
    terms.batch_keys = {{7, ledger::fixtures::KeyNamed("a new batch key").public_key()}};
    ASSERT_EQ(ledger.AppendDecision(ledger::ChangeAgency{terms}).verdict, ledger::Verdict::kAccepted);
  }

  const std::string folder_ = ::testing::TempDir() + "head_memory_" + std::to_string(getpid());
  ClientProfile profile_;
  ShowingNode node_;
};

TEST_F(HeadMemoryTest, FollowsALedgerThatGoesOnAndNeverGoesBack) {
  ASSERT_TRUE(Check(node_).ok()) << Check(node_);
  EXPECT_EQ(Remembered(), 2u);
  node_.ledger.AppendBatch(0, 2);
  EndKey(node_.ledger);
  ASSERT_TRUE(Check(node_).ok()) << Check(node_);
  EXPECT_EQ(Remembered(), 4u);
  EXPECT_EQ(LoadTrust(profile_)->membership().version, 1u);

  ShowingNode behind;
  behind.ledger.AppendNoOp();
  EXPECT_TRUE(Check(behind).ok()) << "it only lags behind: " << Check(behind);
  EXPECT_EQ(Remembered(), 4u);
  const auto older = LoadTrust(profile_, behind);
  ASSERT_TRUE(older.ok()) << older.status();
  EXPECT_EQ(older->date()->head.head.size, 4u);
}

// A second call would wait two seconds for a connection. Meanwhile the next node that the client knows may leave, too.
TEST_F(HeadMemoryTest, ANewClientLeavesANodeThatIsGoneAfterOneCall) {
  std::vector<std::unique_ptr<api::Client>> nodes;
  const auto& gone = dynamic_cast<GoneNode&>(*nodes.emplace_back(std::make_unique<GoneNode>()));
  nodes.push_back(std::make_unique<ShowingNode>());
  dynamic_cast<ShowingNode&>(*nodes.back()).ledger.AppendNoOp();
  HeadMemory memory(profile_, LoadTrust(profile_).value());
  const auto client = AskAny(std::move(nodes), [&](api::Client& node) { return memory.Check(node); });
  EXPECT_EQ(client->NextSequence("AAA-REG", 1).status(), absl::OkStatus());
  EXPECT_EQ(gone.calls, 1);
}

TEST_F(HeadMemoryTest, ANewClientThatReachesNobodyIsToldHowToFindTheNodes) {
  GoneNode gone;
  const absl::Status checked = HeadMemory(profile_, LoadTrust(profile_).value()).Check(gone);
  EXPECT_TRUE(absl::IsUnavailable(checked)) << checked;
  EXPECT_THAT(std::string(checked.message()), HasSubstr("put a fresh trust.json beside its genesis"));
}

TEST_F(HeadMemoryTest, ANodeMayLackAHeadOnlyUntilTheClientHasSeenOne) {
  ShowingNode starting;
  starting.has_head = false;
  EXPECT_EQ(Check(starting), absl::OkStatus());
  ASSERT_TRUE(Check(node_).ok());
  EXPECT_TRUE(absl::IsUnavailable(Check(starting)));
}

TEST_F(HeadMemoryTest, AnotherLedgerIsRefusedAndTheEvidenceNamesWhoSignedBoth) {
  ASSERT_TRUE(Check(node_).ok());
  ShowingNode liar;
  liar.signers = {2, 3};
  liar.ledger.AppendNoOp();
  liar.ledger.AppendBatch(0, 3);
  for (const uint64_t size : {2, 3}) {  // of one size, and of a larger one
    const absl::Status refused = Check(liar);
    EXPECT_TRUE(absl::IsDataLoss(refused)) << refused;
    const auto bytes = files::ReadWholeFile(profile_.evidence_file + "-" + std::to_string(size), 1 << 20);
    ASSERT_TRUE(bytes.ok()) << refused;
    const Digest& network = node_.ledger.network().id();
    const auto facts =
        CheckEvidence(*ledger::DecodeEvidence(*bytes, network), network, node_.ledger.state().registry());
    ASSERT_TRUE(facts.ok()) << facts.status();
    EXPECT_THAT(facts->liars, ElementsAre("BBB-REG-1"));
    liar.ledger.AppendNoOp();
  }
  EXPECT_TRUE(Check(node_).ok()) << "the others are believed as before";
}

TEST_F(HeadMemoryTest, ANodeThatHidesTheEndOfAKeyIsFoundOut) {
  EndKey(node_.ledger);
  node_.hides_members = true;
  EXPECT_THAT(std::string(Check(node_).message()), HasSubstr("hides changes"));
  EXPECT_THAT(std::string(LoadTrust(profile_, node_).status().message()), HasSubstr("hides changes"));
  node_.hides_members = false;
  EXPECT_TRUE(Check(node_).ok());
}

TEST_F(HeadMemoryTest, ATrustBundleIsNotReplacedByAnOlderOne) {
  const std::string bundle = folder_ + "/trust.json";
  const auto before = LoadTrust(profile_, node_);
  ASSERT_TRUE(RenewTrustFile(bundle, *before).ok());
  EndKey(node_.ledger);
  ASSERT_TRUE(RenewTrustFile(bundle, *LoadTrust(profile_, node_)).ok());
  EXPECT_THAT(std::string(RenewTrustFile(bundle, *before).message()), HasSubstr("is newer"));
  EXPECT_EQ(ReadTrustFile(bundle)->membership().version, 1u);
}

// Somebody cuts the end of a key out of a bundle, so that what a thief signs with it is believed.
TEST_F(HeadMemoryTest, ATrustBundleWithoutTheEndOfAKeyIsRefused) {
  const std::string bundle = folder_ + "/trust.json";
  EndKey(node_.ledger);
  const Bytes head = node_.Head()->head;
  ASSERT_TRUE(WriteTrustFile(bundle, node_.ledger.network().genesis_bytes(), {}, head).ok());
  EXPECT_THAT(std::string(ReadTrustFile(bundle).status().message()), HasSubstr("lacks changes"));
}

}  // namespace
}  // namespace symbolon
