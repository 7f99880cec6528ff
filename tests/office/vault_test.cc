#include "office/vault/vault.h"

#include <gmock/gmock.h>

#include <filesystem>

#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/maintenance/migration.h"
#include "office/vault/notices/notice_keys.h"
#include "office/vault/offices/offices.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/writing/record_writer.h"
#include "tests/identity/records.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class VaultTest : public testing::Test {
 protected:
  VaultTest() {
    std::string path = testing::TempDir() + "symbolon-vault-XXXXXX";
    EXPECT_NE(mkdtemp(path.data()), nullptr);
    folder_ = path;
    vault_ = *Vault::Open(File(), {File() + ".key", {}}, true, SystemUser());
  }
  ~VaultTest() override { std::filesystem::remove_all(folder_); }

  std::string File() const { return (folder_ / "vault").string(); }

  // Published, and in the ledger.
  RecordId Add(const std::string& number, const std::string& family, const std::string& given,
               uint64_t keep_until_ms = 9) {
    VaultBatch batch;
    batch.keep_until_ms = keep_until_ms;
    HeldRecord held{number,
                    identity::RecordWith("birth", {{"family_name_latin", family},
                                                   {"given_name_latin", given},
                                                   {"family_name", "ใจดี"},
                                                   {"registration_number", number}}),
                    identity::RecordSecret::Random(),
                    {},
                    Standing::kValid};
    batch.records.push_back(std::move(held));
    EXPECT_TRUE(vault_->writer(TestPermit::Make()).Add(batch).ok());
    EXPECT_TRUE(vault_->writer(TestPermit::Make())
                    .Confirm(batch.first, "receipt", batch.first.value(),
                             AttestationNumber(100 + batch.first.value()))
                    .ok());
    return batch.first;
  }
  std::vector<RecordId> Find(const std::string& words) { return *vault_->search().Find(words, 10); }

  std::filesystem::path folder_;
  std::unique_ptr<Vault> vault_;
};

TEST(VaultFile, IsNamedIfItCannotBeOpened) {
  const std::string folder = testing::TempDir();  // Even root cannot open that as a file.
  EXPECT_THAT(std::string(OpenSqlite(folder, /*create=*/false).status().message()),
              testing::StartsWith(folder + ": "));
}

TEST_F(VaultTest, DeletesAReplacedNoticeKeyAfterItsOverlap) {
  constexpr uint64_t kEnd = uint64_t{30} * 86'400'000;
  EXPECT_NE(LiveNoticeKeys(*vault_, 0)->at(0).seed.view(), vault_->key().NoticeSeed().view());
  ASSERT_TRUE(ReplaceNoticeKey(*vault_, 0).ok());
  ASSERT_TRUE(ReplaceNoticeKey(*vault_, 1).ok());
  EXPECT_EQ(LiveNoticeKeys(*vault_, kEnd - 1)->size(), 3u);
  EXPECT_EQ(LiveNoticeKeys(*vault_, kEnd)->size(), 2u);
  EXPECT_EQ(LiveNoticeKeys(*vault_, 0)->size(), 2u);
}

TEST_F(VaultTest, AMergedVaultsMappingsReplaceNoneOfTheOfficesOwn) {
  const auto other = *Vault::Open(File() + "2", {File() + ".key", {}}, true, SystemUser());
  const StoredMapping own{"births", "a"}, conflicting{"births", "b"}, further{"deaths", "c"};
  MappingStore store(*vault_);
  ASSERT_EQ(store.Import({own}).value(), 0u);
  ASSERT_EQ(MappingStore(*other).Import({conflicting, further}).value(), 0u);
  ASSERT_TRUE(store.TakeOver(*other, kWholeAgency).ok());
  EXPECT_THAT(*store.Of(kWholeAgency), ElementsAre(own, further));
  EXPECT_THAT(*store.Unassigned(), ElementsAre(conflicting));
}

TEST_F(VaultTest, AnOpenQuestionFollowsAMerge) {
  const auto other = *Vault::Open(File() + "2", {File() + ".key", {}}, true, SystemUser());
  for (const char* const code : {"LOST", "VOID"})
    ASSERT_TRUE(MappingStore(*other).Ask({kWholeAgency, "births", "Tila", "may.csv", 1, {code}}).ok());
  MappingStore store(*vault_);
  ASSERT_TRUE(store.TakeOver(*other, kWholeAgency).ok());
  ASSERT_TRUE(store.Close(store.Questions()->at(0).Item(), /*is_no_status=*/true).ok());
  EXPECT_THAT(*store.Questions(), IsEmpty());
  EXPECT_THAT(store.Dismissed(kWholeAgency)->at(0).codes, ElementsAre("LOST", "VOID"));
}

TEST_F(VaultTest, FindsPeopleHoweverTheirNamesAreTyped) {
  const RecordId first = Add("12", "MUELLER", "ANNA<MARIA"), second = Add("13", "MUELLER", "JAN");
  EXPECT_THAT(Find("Müller"), ElementsAre(second, first));
  EXPECT_THAT(Find("anna müller"), ElementsAre(first));
  EXPECT_THAT(Find("ใจดี jan"), ElementsAre(second));
  EXPECT_THAT(Find("1-2"), ElementsAre(first));
  EXPECT_THAT(Find("anna jan"), IsEmpty());
}

// The law says how long an office may keep records.
TEST_F(VaultTest, DestroysRecordsWhoseTimeIsOverAndRemembersOnlyThatTheyWerePublished) {
  const RecordId old = Add("12", "JAIDEE", "KAN", 1000), young = Add("13", "JAIDEE", "MALI", 1001);
  EXPECT_EQ(*vault_->writer(TestPermit::Make()).EraseExpired(999), 0u);
  EXPECT_EQ(*vault_->writer(TestPermit::Make()).EraseExpired(1000), 1u);
  EXPECT_THAT(Find("jaidee"), ElementsAre(young));
  EXPECT_TRUE(absl::IsNotFound(vault_->records().Record(old).status()));
  EXPECT_EQ(*vault_->search().Newest(*identity::FindRecordType("birth"), "12"), old);
}

// One child was registered in two provinces. Twins have the same birthday and mother, but other names.
TEST_F(VaultTest, KnowsWhoWasRegisteredTwice) {
  const auto birth = [](const char* given, const char* mother, const char* place) {
    return identity::RecordWith("birth", {{"family_name_latin", "PANYADEE"},
                                          {"given_name_latin", given},
                                          {"birth_date", "2024-06-21"},
                                          {"sex", "M"},
                                          {"birth_subdivision", place},
                                          {"mother_given_name_latin", mother}});
  };
  VaultBatch batch;
  batch.records.push_back({"13", birth("NATDANAI", "WILAI", "TH-63"), {}, {}, Standing::kValid});
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).Add(batch).ok());
  EXPECT_EQ(*vault_->search().SamePerson(birth("NATDANAI", "WILAI", "TH-57"), "14"), "13");
  EXPECT_EQ(*vault_->search().SamePerson(birth("NATDANAI", "WILAI", "TH-63"), "13"), std::nullopt)
      << "it is the same record";
  EXPECT_EQ(*vault_->search().SamePerson(birth("THIRADET", "WILAI", "TH-63"), "14"), std::nullopt);
  EXPECT_EQ(*vault_->search().SamePerson(birth("NATDANAI", "SUDARAT", "TH-63"), "14"), std::nullopt);
  ASSERT_TRUE(vault_->writer(TestPermit::Make()).SetStanding({RecordId(1)}, Standing::kToRevoke).ok());
  EXPECT_EQ(*vault_->search().SamePerson(birth("NATDANAI", "WILAI", "TH-57"), "14"), std::nullopt);
}

TEST_F(VaultTest, TheFileShowsNothingOfARecord) {
  Add("77001", "JAIDEE", "SOMCHAI");
  const std::string secret(vault_->records().Record(RecordId(1))->secret.view());
  vault_.reset();
  const Bytes file = *files::ReadWholeFile(File(), 1 << 20);
  for (const std::string& hidden :
       {std::string("JAIDEE"), std::string("SOMCHAI"), std::string("77001"), secret}) {
    EXPECT_EQ(file.find(hidden), Bytes::npos);
  }
}

// A pool keeps `idle_` open, while another program works with `vault_`.
class IdleVaultTest : public VaultTest {
 protected:
  std::unique_ptr<Vault> Open() const {
    return *Vault::Open(File(), {File() + ".key", {}}, true, SystemUser());
  }

  std::unique_ptr<Vault> idle_ = Open();
};

TEST_F(IdleVaultTest, RefreshReadsWhatOthersHaveChanged) {
  const identity::RecordType& birth = *identity::FindRecordType("birth");
  ASSERT_TRUE(SetOfficePolicy(*vault_, {.local_types = TypeBit(birth)}).ok());
  const RecordId id = Add("12", "JAIDEE", "KAN");
  ASSERT_FALSE(idle_->hashes().HasLocalNumbers(birth));
  ASSERT_TRUE(idle_->Refresh().ok());
  EXPECT_TRUE(idle_->hashes().HasLocalNumbers(birth));
  EXPECT_THAT(*idle_->search().Find("jaidee", 10), ElementsAre(id));
}

TEST_F(IdleVaultTest, RefreshFailsForAReplacedFileAndClosingSparesTheNewOne) {
  vault_.reset();
  std::filesystem::rename(File(), File() + ".former");
  vault_ = Open();
  const RecordId id = Add("12", "JAIDEE", "KAN");
  EXPECT_TRUE(absl::IsAborted(idle_->Refresh()));
  idle_.reset();
  EXPECT_TRUE(std::filesystem::exists(File() + ".former-wal"));
  EXPECT_TRUE(std::filesystem::exists(File() + "-wal"));
  EXPECT_TRUE(Open()->records().Record(id).ok());
}

TEST_F(IdleVaultTest, RefreshFailsAfterARestoreInPlace) {
  ASSERT_TRUE(vault_->backups().NoteRestored().ok());
  EXPECT_TRUE(absl::IsAborted(idle_->Refresh()));
  idle_ = Open();
  ASSERT_TRUE(idle_->Refresh().ok());
  ASSERT_TRUE((*vault_->storage().Connect())->Execute("DELETE FROM log WHERE line > 1").ok());
  EXPECT_TRUE(absl::IsAborted(idle_->Refresh())) << "nobody has announced this restore";
}

TEST_F(IdleVaultTest, RefreshFailsAfterAChangeOfTheLock) {
  ASSERT_TRUE(vault_->backups().ChangeLock("", File() + ".other.key").ok());
  EXPECT_TRUE(absl::IsAborted(idle_->Refresh()));
}

TEST_F(IdleVaultTest, RefreshFailsAfterAMigration) {
  ASSERT_TRUE(MarkMoved(**vault_->storage().Connect()).ok());
  EXPECT_EQ(ReasonOf(idle_->Refresh()), "vault_moved");
}

TEST_F(IdleVaultTest, DoesNotKeepErasedRecordsOnTheDisk) {
  const RecordId id = Add("12", "JAIDEE", "KAN", 1000);
  ASSERT_TRUE(idle_->Refresh().ok());
  Bytes sealed;
  ASSERT_TRUE(
      idle_->records().ForEachValid(id, 1, [&](RecordId, uint64_t, ByteView one) { sealed = one; }).ok());
  const auto is_on_disk = [&] {
    const Bytes all =
        *files::ReadWholeFile(File(), 1 << 24) + *files::ReadWholeFile(File() + "-wal", 1 << 24);
    return all.find(sealed) != Bytes::npos;
  };
  ASSERT_TRUE(is_on_disk());
  ASSERT_EQ(*vault_->writer(TestPermit::Make()).EraseExpired(1000), 1u);
  EXPECT_FALSE(is_on_disk());
}

static_assert(!std::is_convertible_v<uint64_t, RecordId> && !std::is_constructible_v<uint64_t, RecordId>);
static_assert(!std::is_constructible_v<AttestationNumber, RecordId> &&
              !std::is_constructible_v<RecordId, OfficeId>);

}  // namespace
}  // namespace symbolon::office
