#include "client/audit/audit.h"

#include <gmock/gmock.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "base/text_encoding.h"
#include "files/atomic_file.h"
#include "tests/client/exported_ledger.h"

namespace symbolon {
namespace {

using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::IsEmpty;

// An export of 301 entries, in the first of which a node was removed, and a trust bundle that knows of it.
class AuditBundleTest : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_EQ(ledger_.AppendDecision(ledger::RemoveNode{3}).verdict, ledger::Verdict::kAccepted);
    earlier_ = ledger_.SignedNow();
    for (int i = 0; i < 300; ++i) ledger_.AppendNoOp();
    export_.emplace(ledger_);
  }
  void TearDown() override { std::filesystem::remove(since_); }

  Bytes Encode(const ledger::SignedHead& head) const {
    return EncodeSignedHead(ledger_.network().id(), head);
  }
  Audited Audit() {
    absl::StatusOr<Audited> audit = AuditBundle({}, export_->folder(), export_->trust(), "");
    EXPECT_TRUE(audit.ok()) << audit.status();
    EXPECT_FALSE(audit->report.finding) << audit->report.finding->detail;
    return *std::move(audit);
  }
  // What is found when the ledger had this head once.
  std::optional<ledger::AuditFinding> AuditSince(ByteView head_file) {
    EXPECT_TRUE(files::WriteFileAtomically(since_, head_file).ok());
    return AuditBundle({}, export_->folder(), export_->trust(), since_)->report.finding;
  }

  ledger::fixtures::TestLedger ledger_;
  ledger::SignedHead earlier_;  // after the first entry
  std::optional<ExportedLedger> export_;
  const std::string since_ = ::testing::TempDir() + "since_" + std::to_string(getpid());
};

TEST_F(AuditBundleTest, EveryFileIsChecked) {
  EXPECT_THAT(Audit().wrong_files, IsEmpty());
  for (const std::string name : {"genesis", "membership", "tile/1/000.p/1", "checkpoint"}) {
    const std::string file = export_->folder() + "/" + name;
    const Bytes whole = *files::ReadWholeFile(file, 1 << 20);
    Bytes damaged = whole;
    damaged[damaged.size() - 2] ^= 1;
    ASSERT_TRUE(files::WriteFileAtomically(file, damaged).ok());
    EXPECT_THAT(Audit().wrong_files, ElementsAre(Field(&WrongFile::name, name)));
    ASSERT_TRUE(files::WriteFileAtomically(file, whole).ok());
  }
}

TEST_F(AuditBundleTest, ANamedPipeIsAWrongFile) {
  for (const std::string name : {"membership", "tile/1/000.p/1", "tile/0/000", "body/002"}) {
    const std::string file = export_->folder() + "/" + name;
    const std::string kept = export_->folder() + "/kept";
    std::error_code missing;
    std::filesystem::rename(file, kept, missing);
    std::filesystem::create_directories(std::filesystem::path(file).parent_path());
    ASSERT_EQ(mkfifo(file.c_str(), 0600), 0);
    EXPECT_THAT(Audit().wrong_files, ElementsAre(Field(&WrongFile::name, name)));
    std::filesystem::remove(file);
    std::filesystem::rename(kept, file, missing);
  }
}

TEST_F(AuditBundleTest, ACheckpointOfAnotherLedgerIsWrong) {
  const ledger::Checkpoint other{ledger_.network().genesis().origin, 301, Sha256("other")};
  ASSERT_TRUE(files::WriteFileAtomically(export_->folder() + "/checkpoint", SignedCheckpoint(other)).ok());
  EXPECT_THAT(Audit().wrong_files, ElementsAre(Field(&WrongFile::name, "checkpoint")));
}

TEST_F(AuditBundleTest, WhatWasSignedEarlierMustStillBeSo) {
  EXPECT_FALSE(AuditSince(Encode(earlier_)));
  // As reports and trust bundles hold it.
  EXPECT_FALSE(AuditSince(Json({{"head", ToBase64(Encode(earlier_))}}).dump()));
  ledger::Head other = earlier_.head;
  other.ledger_root = Sha256("other");
  const auto finding = AuditSince(Encode(ledger_.SignedBy({1, 2, 3}, other, ledger_.now_ms())));
  ASSERT_TRUE(finding);
  EXPECT_EQ(finding->check, ledger::AuditCheck::kHead);
}

TEST_F(AuditBundleTest, FilesThatAreNotOfAnExportAreNamed) {
  EXPECT_THAT(Audit().unknown_files, IsEmpty());
  ASSERT_TRUE(files::WriteFileAtomically(export_->folder() + "/tile/1/001", "x").ok());
  EXPECT_THAT(Audit().unknown_files, ElementsAre("tile/1/001"));
}

}  // namespace
}  // namespace symbolon
