// What people read about evidence, and what a script gets.

#include "ledger/proofs/evidence.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "cli/commands/program.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "tests/ledger/fixtures.h"

namespace symbolon::cli {
namespace {

using ledger::fixtures::TestLedger;
using ::testing::HasSubstr;

class EvidenceCommandTest : public ::testing::Test {
 protected:
  EvidenceCommandTest() {
    first_.AppendBatch(0, 1);
    second_.AppendBatch(0, 2);
    EXPECT_TRUE(WriteTrustFile(trust_, first_.network().genesis_bytes(), {}, {}).ok());
  }
  ~EvidenceCommandTest() override {
    ::unlink(trust_.c_str());
    ::unlink(file_.c_str());
  }

  int Verify(const ledger::SignedHead& first, const ledger::SignedHead& second) {
    const Bytes bytes = ledger::EncodeEvidence(first_.network().id(), {first, second, {}, {}});
    EXPECT_TRUE(files::WriteFileAtomically(file_, bytes).ok());
    return RunProgram({"evidence", "verify", file_, "--trust", trust_},
                      {.take = [this](const Json& object) { said_ = object; }});
  }

  TestLedger first_, second_;
  const std::string trust_ = ::testing::TempDir() + "evidence_trust_" + std::to_string(getpid());
  const std::string file_ = ::testing::TempDir() + "evidence_" + std::to_string(getpid());
  Json said_;
};

TEST_F(EvidenceCommandTest, SaysWhoHasLiedOrThatSomebodyHas) {
  EXPECT_EQ(Verify(first_.SignedNow({1, 2}), second_.SignedNow({2, 3})), kOk);
  EXPECT_EQ(said_["liars"], Json({"BBB-REG-1"}));
  EXPECT_EQ(said_["first"]["signed_by"][0]["node"], "AAA-REG-1");
  EXPECT_THAT(said_["first"]["signed_by"][0]["time"].get<std::string>(), HasSubstr("UTC"));
  EXPECT_EQ(Verify(first_.SignedNow({1}), second_.SignedNow({2, 3})), kOk);
  EXPECT_TRUE(said_["liars"].empty());
}

TEST_F(EvidenceCommandTest, WhatProvesNothingIsRefused) {
  EXPECT_EQ(Verify(first_.SignedNow({1, 2}), first_.SignedNow({2, 3})), kNotVerified);
  ledger::SignedHead forged = second_.SignedNow({2});
  forged.signatures[0].signature[0] ^= 1;
  EXPECT_EQ(Verify(first_.SignedNow({1, 2}), forged), kNotVerified);
  EXPECT_THAT(said_["reason"].get<std::string>(), HasSubstr("forged"));
}

}  // namespace
}  // namespace symbolon::cli
