#include <gmock/gmock.h>
#include <unistd.h>

#include "base/text_encoding.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "tests/ledger/fixtures.h"

namespace symbolon {
namespace {

using ledger::fixtures::TestLedger;
using ledger::fixtures::TestNetwork;
using ::testing::HasSubstr;

class TrustFileTest : public ::testing::Test {
 protected:
  void TearDown() override {
    ::unlink(file_.c_str());
    ::unlink((file_ + ".newest").c_str());
  }

  // What is wrong with a bundle of these members; empty: nothing.
  std::string Refusal(const std::string& members) {
    EXPECT_TRUE(files::WriteFileAtomically(file_, "{" + members + "}").ok());
    return std::string(ReadTrustFile(file_).status().message());
  }

  const std::string file_ = ::testing::TempDir() + "trust_" + std::to_string(getpid());
  const std::string format_ = R"("format": "symbolon-trust/v1")";
  const std::string genesis_ = fmt::format(R"("genesis": "{}")", ToBase64(TestNetwork().genesis_bytes()));
};

TEST_F(TrustFileTest, ComesBackAsItWasWritten) {
  TestLedger ledger;
  ASSERT_EQ(ledger.AppendDecision(ledger::RemoveNode{3}).verdict, ledger::Verdict::kAccepted);
  const ledger::SignedHead head = ledger.SignedNow();
  for (const Bytes& written : {Bytes(), EncodeSignedHead(ledger.network().id(), head)}) {
    ASSERT_TRUE(
        WriteTrustFile(file_, ledger.network().genesis_bytes(), {ledger.entries().front().header}, written)
            .ok());
    const auto trust = ReadTrustFile(file_);
    ASSERT_TRUE(trust.ok()) << trust.status();
    EXPECT_EQ(trust->network(), ledger.network().id());
    EXPECT_EQ(trust->membership().version, 1u);
    ASSERT_EQ(trust->date().has_value(), !written.empty());
    if (!written.empty()) {
      EXPECT_EQ(trust->date()->head, head);
    }
  }
}

TEST_F(TrustFileTest, AHeadThatTheVotersHaveNotSignedGivesNoDate) {
  TestLedger ledger;
  ledger.AppendNoOp();
  const Bytes head = EncodeSignedHead(ledger.network().id(), ledger.SignedNow({1}));
  ASSERT_TRUE(WriteTrustFile(file_, ledger.network().genesis_bytes(), {}, head).ok());
  EXPECT_THAT(std::string(ReadTrustFile(file_).status().message()), HasSubstr("field head"));
}

TEST_F(TrustFileTest, AHeadShowsThatChangesWereLeftOut) {
  TestLedger ledger;
  ASSERT_EQ(ledger.AppendDecision(ledger::RemoveNode{3}).verdict, ledger::Verdict::kAccepted);
  const Bytes head = EncodeSignedHead(ledger.network().id(), ledger.SignedNow());
  ASSERT_TRUE(WriteTrustFile(file_, ledger.network().genesis_bytes(), {}, head).ok());
  EXPECT_THAT(std::string(ReadTrustFile(file_).status().message()), HasSubstr("field membership: lacks"));
}

TEST_F(TrustFileTest, AnOlderBundleInItsPlaceDoesNotCount) {
  TestLedger ledger;
  ledger.AppendNoOp();
  const auto put = [&](const std::vector<Bytes>& members, const ledger::SignedHead& head) {
    return WriteTrustFile(file_, ledger.network().genesis_bytes(), members,
                          EncodeSignedHead(ledger.network().id(), head));
  };
  const ledger::SignedHead before = ledger.SignedNow();
  ASSERT_EQ(ledger.AppendDecision(ledger::RemoveNode{3}).verdict, ledger::Verdict::kAccepted);
  const std::vector<Bytes> decision = {ledger.entries().back().header};
  const ledger::SignedHead after = ledger.SignedNow();
  const auto version = [&] { return ReadNewestTrustFile(file_)->membership().version; };

  // Nobody has signed a head over this decision yet, so it is not remembered.
  ASSERT_TRUE(put(decision, before).ok());
  EXPECT_EQ(version(), 1u);
  ASSERT_TRUE(put({}, before).ok());
  EXPECT_EQ(version(), 0u);
  ASSERT_TRUE(put(decision, after).ok());
  EXPECT_EQ(version(), 1u);
  ASSERT_TRUE(put({}, before).ok());
  EXPECT_EQ(version(), 1u);
  ASSERT_TRUE(WriteTrustFile(file_, ledger.network().genesis_bytes(), {}, "").ok());
  EXPECT_EQ(version(), 1u);
  // Another network has another history.
  ASSERT_TRUE(WriteTrustFile(file_, TestNetwork(4).genesis_bytes(), {}, "").ok());
  EXPECT_EQ(version(), 0u);
}

// Two programs must not read two networks from one file.
TEST_F(TrustFileTest, ARepeatedOrUnknownFieldIsRefusedByName) {
  EXPECT_EQ(Refusal(format_ + "," + genesis_), "");
  EXPECT_THAT(Refusal(format_ + "," + genesis_ + "," + genesis_), HasSubstr("field genesis: occurs twice"));
  EXPECT_THAT(Refusal(format_ + "," + format_ + "," + genesis_), HasSubstr("field format: occurs twice"));
  EXPECT_THAT(Refusal(format_ + "," + genesis_ + R"(, "Genesis": "")"),
              HasSubstr("field Genesis: is not a field"));
  EXPECT_THAT(Refusal(format_ + "," + genesis_ + R"(, "membership": {"a": ""})"),
              HasSubstr("field membership"));
  EXPECT_THAT(Refusal(format_), HasSubstr("field genesis"));
}

}  // namespace
}  // namespace symbolon
