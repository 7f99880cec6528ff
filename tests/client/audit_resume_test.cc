// An audit that was killed goes on, and its report is that of an audit without a pause.

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <csignal>
#include <thread>

#include "base/sha256.h"
#include "client/audit/audit.h"
#include "client/audit/audit_report.h"
#include "files/atomic_file.h"
#include "tests/client/exported_ledger.h"

namespace symbolon {
namespace {

constexpr int kKills = 5;

class AuditResumeTest : public ::testing::Test {
 protected:
  // Long enough to be killed on the way, with few files.
  void SetUp() override {
    using ledger::Status;
    ledger_.AppendBatch(0, 300);
    first_head_ = ledger_.SignedNow().head;
    for (int i = 0; i < 4000; ++i)
      ledger_.AppendStatus(0, {{0, i % 2 == 0 ? Status::kSuspended : Status::kValid, std::nullopt}});
    exported_.emplace(ledger_);
  }
  void TearDown() override { std::filesystem::remove(progress_); }

  // Both reports, and the chronicle.
  std::string Audit(const std::string& progress_file, uint64_t number = 0) {
    Chronicle chronicle({number});
    first_judged_ = 0;
    const Observer observer{.progress = [&](uint64_t done, uint64_t) {
      if (first_judged_ == 0) first_judged_ = done;
    }};
    const auto audit =
        AuditBundle(observer, exported_->folder(), exported_->trust(), "", &chronicle, progress_file);
    if (!audit.ok()) return audit.status().ToString();
    EXPECT_TRUE(audit->Agrees());
    return AuditText(*audit) + AuditJson(*audit).dump() + chronicle.ToJson().dump();
  }
  // Each time that progress is noted, the file is another one.
  ino_t Progress() const {
    struct stat st {};
    return stat(progress_.c_str(), &st) == 0 ? st.st_ino : 0;
  }
  // Ends the audit with SIGKILL as soon as it has noted some progress. Whether it was still running.
  bool KillOnTheWay() {
    const ino_t before = Progress();
    const pid_t child = fork();
    if (child == 0) {
      Audit(progress_);
      _exit(0);
    }
    int status = 0;
    while (Progress() == before && waitpid(child, &status, WNOHANG) == 0) std::this_thread::yield();
    kill(child, SIGKILL);
    waitpid(child, &status, 0);
    return WIFSIGNALED(status);
  }

  ledger::fixtures::TestLedger ledger_;
  ledger::Head first_head_;
  std::optional<ExportedLedger> exported_;
  int first_judged_ = 0;  // the first entry that the last audit has judged
  const std::string progress_ = ::testing::TempDir() + "progress_" + std::to_string(getpid());
};

TEST_F(AuditResumeTest, AKilledAuditComesToTheSameReport) {
  const std::string whole = Audit("");
  for (int i = 0; i < kKills; ++i) ASSERT_TRUE(KillOnTheWay());
  ASSERT_TRUE(files::FileExists(progress_));
  EXPECT_EQ(Audit(progress_), whole);
  EXPECT_GT(first_judged_, kKills);  // it had gone on, and not begun anew
}

TEST_F(AuditResumeTest, ABundleWithAnotherHeadIsComparedWithThePassedEntries) {
  const auto trust_in = [&](const ledger::Head& head) {
    const ledger::SignedHead date = ledger_.SignedBy(ledger_.Voters(), head, ledger::fixtures::kStartTime);
    return WriteTrustFile(exported_->trust(), ledger_.network().genesis_bytes(), {},
                          EncodeSignedHead(ledger_.network().id(), date));
  };
  ASSERT_TRUE(trust_in(first_head_).ok());
  Audit(progress_);
  Audit(progress_);
  EXPECT_NE(first_judged_, 1);  // The same bundle does not make it start anew.

  first_head_.status_root = Sha256("other statuses");
  ASSERT_TRUE(trust_in(first_head_).ok());
  Chronicle chronicle({0});
  const auto audit = AuditBundle({}, exported_->folder(), exported_->trust(), "", &chronicle, progress_);
  ASSERT_TRUE(audit.ok()) << audit.status();
  ASSERT_TRUE(audit->report.finding);
  EXPECT_EQ(audit->report.finding->entry_index, 1u);
}

TEST_F(AuditResumeTest, TheProgressOfAnotherAuditIsRefused) {
  Audit(progress_);
  EXPECT_NE(Audit(progress_, 7).find("INVALID_ARGUMENT"), std::string::npos);
  const Bytes saved = *files::ReadWholeFile(progress_, 1 << 20);
  Bytes damaged = saved;
  damaged[saved.size() / 2] ^= 1;
  ASSERT_TRUE(files::WriteFileAtomically(progress_, damaged).ok());
  EXPECT_NE(Audit(progress_).find("DATA_LOSS"), std::string::npos);
}

}  // namespace
}  // namespace symbolon
