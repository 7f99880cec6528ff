#include "office/vault/maintenance/rekeying.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <filesystem>

#include "base/error_reason.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/open_database.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/event_queue.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/staff/staff.h"
#include "tests/identity/records.h"

namespace symbolon::office {
namespace {

class RekeyingTest : public testing::Test {
 protected:
  RekeyingTest() {
    EXPECT_NE(mkdtemp(folder_.data()), nullptr);
    opener_.key_file = File() + ".key";
    vault_ = *Open();
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  std::string File() const { return folder_ + "/vault"; }
  absl::StatusOr<std::unique_ptr<Vault>> Open() { return Vault::Open(File(), opener_, true, SystemUser()); }

  // Each attempt loses its connection and its memory after one commit.
  void RekeyWithInterruptions() {
    ASSERT_EQ(BeginRekeying(*vault_, opener_), absl::OkStatus());
    for (bool is_done = false; !is_done;) {
      ASSERT_EQ(ReasonOf(Open().status()), "rekeying");
      try {
        const auto done =
            FinishRekeying(*OpenDatabase(File(), false), opener_, [pieces = 0](auto...) mutable {
              if (++pieces == 2) throw std::runtime_error("power cut");
            });
        ASSERT_EQ(done.status(), absl::OkStatus());
        EXPECT_EQ(done->damaged, 0u);
        is_done = true;
      } catch (const std::runtime_error&) {
        ++interruptions_;
      }
    }
    vault_ = *Open();
  }

  std::string folder_ = testing::TempDir() + "symbolon-rekeying-XXXXXX";
  Opener opener_;
  std::unique_ptr<Vault> vault_;
  int interruptions_ = 0;
};

TEST_F(RekeyingTest, WrapsEachHashOnceInTablesOfSeveralPieces) {
  constexpr uint64_t kRows = 4500;
  const auto hash = [&](uint64_t i) { return vault_->key().NumberHash(std::to_string(i)); };
  const auto database = *OpenDatabase(File(), false);
  Transaction transaction = *Transaction::Begin(*database);
  for (uint64_t i = 1; i <= kRows; ++i) {
    ASSERT_TRUE(database->Run("INSERT INTO ended_numbers VALUES (?)", DoubtKey(hash(i))).ok());
    ASSERT_TRUE(database->Run("INSERT INTO mentions VALUES (?1, ?2), (0, ?2)", hash(0), i).ok());
    ASSERT_TRUE(database->Run("INSERT INTO former_numbers VALUES (?, ?)", i / 3, hash(i)).ok());
    ASSERT_TRUE(Settings(*database).Set(fmt::format("revoked {}", hash(i)), i).ok());
  }
  ASSERT_TRUE(transaction.Commit().ok());
  const uint64_t before = hash(0);
  RekeyWithInterruptions();
  EXPECT_GT(interruptions_, 40);
  EXPECT_NE(hash(0), before);
  for (const uint64_t subject : {hash(0), uint64_t{0}})
    EXPECT_EQ(*database->Integer("SELECT count(*) FROM mentions WHERE subject = ?", subject), kRows);
  for (uint64_t i = 1; i <= kRows; ++i) {
    ASSERT_TRUE(*RecoveryNotes(*vault_).IsDoubtful(hash(i)));
    ASSERT_EQ(*database->Integer("SELECT id FROM former_numbers WHERE number = ?", hash(i)), i / 3);
    ASSERT_EQ(*Settings(*database).Number(fmt::format("revoked {}", hash(i))), i);
  }
}

TEST_F(RekeyingTest, KeepsProtectionClerksNoticesAndPlacesInLists) {
  const identity::Record status = identity::RecordWith(
      "protection_status", {{"family_name_latin", "TAMBO"}, {"given_name_latin", "ILSE"}});
  ASSERT_TRUE(ProtectedPeople(*vault_).Add({{&status}}).ok());
  ASSERT_TRUE(Staff(*vault_).Admit({Actor::Kind::kClerk, "ilse"}, "provider 17").ok());
  StoredNotice notice;
  notice.presentation = "a death abroad";
  ASSERT_TRUE(NoticeStore(*vault_).Put(notice).ok());
  Dispatch dispatch;
  dispatch.record = kFirstRecord;
  dispatch.passport = "N4410";
  ASSERT_TRUE(NoticeStore(*vault_).Put(dispatch).ok());
  const Secret<32> places = vault_->key().StatusListSecret();
  const std::vector<NoticeKey> before = *LiveNoticeKeys(*vault_, 0);
  RekeyWithInterruptions();
  RekeyWithInterruptions();
  EXPECT_TRUE(*ProtectedPeople(*vault_).Has(SubjectsOf(status).at(0)));
  EXPECT_EQ(Staff(*vault_).Admit({Actor::Kind::kClerk, "renamed"}, "provider 17")->name, "ilse");
  EXPECT_EQ(NoticeStore(*vault_).Get(notice.id)->presentation, "a death abroad");
  EXPECT_EQ(vault_->key().StatusListSecret().view(), places.view());
  const std::vector<NoticeKey> after = *LiveNoticeKeys(*vault_, 0);
  EXPECT_NE(after.front().seed.view(), before[0].seed.view());
  EXPECT_EQ(after.back().seed.view(), before[0].seed.view());
}

TEST_F(RekeyingTest, AConnectionWritesAgainOnlyWithTheNewKey) {
  const auto stale = *Open();
  const auto queue = *EventQueue::Open(*stale);
  ASSERT_TRUE(queue->Add("first", 1).ok());
  RekeyWithInterruptions();
  EXPECT_EQ(ReasonOf(stale->Begin().status()), "rekeying");
  EXPECT_EQ(ReasonOf(stale->backups().SetBackupFailure("outside a transaction")), "rekeying");
  EXPECT_EQ(ReasonOf(queue->Add("second", 2)), "rekeying");
  queue->FollowKey([&] { return vault_->key().Clone(); });
  ASSERT_TRUE(queue->Add("first", 3).ok());
  EXPECT_THAT(*queue->Due(9000, 9), testing::ElementsAre(testing::FieldsAre("first", 3u, 2u, "")));
}

TEST_F(RekeyingTest, AClerksDraftsStillOpen) {
  const Actor clerk{Actor::Kind::kClerk, "ilse", "stamp"};
  ASSERT_TRUE(Drafts(*vault_, clerk).Put({"new", "typed", 1}).ok());
  RekeyWithInterruptions();
  EXPECT_EQ(Drafts(*vault_, clerk).List(1)->at(0).text, "typed");
}

TEST_F(RekeyingTest, RefusesAColumnThatIsNotClassified) {
  ASSERT_TRUE((*vault_->storage().Connect())->Execute("ALTER TABLE owners ADD note BLOB").ok());
  EXPECT_TRUE(absl::IsFailedPrecondition(BeginRekeying(*vault_, opener_)));
  EXPECT_TRUE(Open().ok());
}

}  // namespace
}  // namespace symbolon::office
