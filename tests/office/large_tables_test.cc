// What only large tables and vaults meet.

#include <gmock/gmock.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <random>
#include <set>

#include "base/encoding.h"
#include "files/atomic_file.h"
#include "office/publish/file_source.h"
#include "office/publish/keys_on_disk.h"
#include "office/publish/row_comparer.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/sqlite.h"
#include "office/vault/search/hash_runs.h"
#include "office/vault/search/people_index.h"
#include "office/vault/vault.h"
#include "office/vault/writing/record_writer.h"
#include "office/waiting/waiting.h"
#include "tests/identity/records.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

class LargeTables : public ::testing::Test {
 protected:
  LargeTables() {
    folder_ = ::testing::TempDir() + "symbolon-large-XXXXXX";
    EXPECT_NE(mkdtemp(folder_.data()), nullptr);
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  std::string File() const { return folder_ + "/vault"; }
  std::unique_ptr<Vault> Open() const {
    return Vault::Open(File(), {File() + ".key", {}}, true, SystemUser()).value();
  }

  static HeldRecord Birth(int number, const std::string& given, const std::string& place = "Ibarra") {
    const std::string digits = std::to_string(number);
    return {digits,
            identity::RecordWith("birth", {{"family_name_latin", "PANYADEE"},
                                           {"given_name_latin", given},
                                           {"birth_date", "2024-06-21"},
                                           {"birth_place", place},
                                           {"sex", "M"},
                                           {"registration_number", digits}}),
            identity::RecordSecret::Random(),
            {},
            Standing::kValid};
  }
  static std::string NameOf(int number) {
    std::string name = "N";
    for (; number > 0; number /= 26) name += static_cast<char>('A' + number % 26);
    return name;
  }
  // Numbers and ids are the same.
  static void AddBirths(Vault& vault, int count, bool confirm = true) {
    VaultBatch batch;
    batch.keep_until_ms = INT64_MAX;
    const auto first = static_cast<int>(vault.records().NextId()->value());
    for (int i = first; i < first + count; ++i) batch.records.push_back(Birth(i, NameOf(i)));
    ASSERT_TRUE(vault.writer(TestPermit::Make()).Add(batch).ok());
    ASSERT_TRUE(!confirm || vault.writer(TestPermit::Make())
                                .Confirm(batch.first, "receipt", batch.first.value(),
                                         AttestationNumber(batch.first.value()))
                                .ok());
  }
  static void MakeLarge(Vault& vault) {
    bool rebuilt = false;
    ASSERT_TRUE(vault.search().ExpectRecords(20'000, [&](uint64_t) { rebuilt = true; }).ok());
    ASSERT_TRUE(rebuilt);
  }
  static void ExpectFound(Vault& vault, int number) {
    const RecordId id(number);
    EXPECT_THAT(*vault.search().Find("panyadee " + NameOf(number), 9), ::testing::ElementsAre(id));
    EXPECT_THAT(*vault.search().Find(std::to_string(number), 9), ::testing::ElementsAre(id));
    EXPECT_EQ(*vault.search().Newest(*identity::FindRecordType("birth"), "00" + std::to_string(number)), id);
    EXPECT_EQ(*vault.search().SamePerson(Birth(0, NameOf(number)).record, "0"), std::to_string(number));
  }

  std::string folder_;
};

TEST_F(LargeTables, PeopleFollowWhatAnOlderReleaseHasAddedAndErased) {
  const auto ids_with_key = [](Vault& vault, int number) {
    return *vault.record_index().FindAnyWord(
        {vault.key().WordHash(PeopleKeysOf(Birth(number, NameOf(number)))[0])});
  };
  for (const int added : {1, 3}) {
    std::unique_ptr<Vault> vault = Open();
    if (added > 1) MakeLarge(*vault);
    AddBirths(*vault, 2);
    ASSERT_THAT(ids_with_key(*vault, added + 1), ::testing::ElementsAre(RecordId(added + 1)));
    {
      Transaction transaction = *vault->Begin();
      Database& database = vault->storage().database();
      ASSERT_TRUE(vault->record_index().RemoveWordsOf({static_cast<uint64_t>(added)}).ok() &&
                  database.Run("UPDATE records SET sealed = NULL WHERE id = ?", added + 1).ok() &&
                  database.Run("DELETE FROM settings WHERE name = 'schema' OR name GLOB 'people *'").ok() &&
                  transaction.Commit().ok());
    }
    EXPECT_THAT(ids_with_key(*vault, added), ::testing::IsEmpty());
    vault = Open();
    EXPECT_THAT(ids_with_key(*vault, added), ::testing::ElementsAre(RecordId(added)));
    EXPECT_THAT(ids_with_key(*vault, added + 1), ::testing::IsEmpty());
    ExpectFound(*vault, 1);
  }
}

TEST_F(LargeTables, ADamagedIndexIsAnErrorAndHidesNoRecord) {
  const std::unique_ptr<Vault> vault = Open();
  MakeLarge(*vault);
  AddBirths(*vault, 3);
  ASSERT_TRUE(OpenSqlite(File(), false)
                  .value()
                  ->Execute("UPDATE buckets SET entries = CAST(substr(entries, 1, 4) || 'other' || "
                            "substr(entries, 10) AS BLOB)")
                  .ok());
  EXPECT_TRUE(absl::IsDataLoss(Open()->search().Newest(*identity::FindRecordType("birth"), "1").status()));
}

TEST_F(LargeTables, RunsKeepWhatAMapKeepsWhileAnotherProgramWritesAndFails) {
  const std::unique_ptr<Database> databases[] = {OpenSqlite(File(), true).value(),
                                                 OpenSqlite(File(), true).value()};
  ASSERT_TRUE(HashRuns::MakeTables(*databases[0]).ok());
  HashRuns programs[] = {{*databases[0], {1, 5, 1 << 20}}, {*databases[1], {1, 5, 1 << 20}}};
  std::mt19937_64 random(1);
  const auto any_hash = [&] { return (random() % 4 == 0 ? 7 : random() % 5000) * 0x9e3779b97f4a7c15 << 16; };
  std::map<uint64_t, std::set<uint64_t>> expected;
  uint64_t next = 0;
  for (int step = 0; step < 160; ++step) {
    const size_t who = random() % 2;
    Transaction transaction = Transaction::Begin(*databases[who]).value();
    programs[who].Refresh();
    std::vector<HashRuns::Entry> added(step % 3 == 0 ? 1 + random() % 9 : 1100), removed;
    for (HashRuns::Entry& entry : added) entry = {any_hash(), next++};
    for (int question = 0; question < 12; ++question) {
      const uint64_t hash = any_hash();
      std::set<uint64_t> found;
      const auto gather = [&](uint64_t value) -> absl::StatusOr<bool> { return !found.insert(value).second; };
      ASSERT_EQ(programs[who].Find(hash, gather).value(), false);
      ASSERT_TRUE(found == expected[hash]) << "step " << step;
      if (!found.empty()) removed.push_back({hash, *found.begin()});
    }
    ASSERT_TRUE(programs[who].Add(added).ok());
    ASSERT_TRUE(programs[who].Remove(removed).ok());
    if (step % 7 == 0) continue;
    ASSERT_TRUE(transaction.Commit().ok());
    for (const HashRuns::Entry& entry : added) expected[entry.hash].insert(entry.value);
    for (const HashRuns::Entry& entry : removed) expected[entry.hash].erase(entry.value);
  }
}

TEST_F(LargeTables, AKeyIsKnownAgainAfterItHasLeftTheMemory) {
  KeyIndex index(std::make_shared<KeysOnDisk>(10));
  for (const uint64_t again : {0, 1000}) {
    for (uint64_t line = 1; line <= 900; ++line)
      ASSERT_EQ(*index.Insert(FingerprintOf({}, std::to_string(line)), line + again), line);
  }
}

TEST_F(LargeTables, AVaultStaysWholeWhenItIsKilledWhileItsIndexesAreRebuilt) {
  AddBirths(*Open(), 30);
  const auto die = [](uint64_t) { (void)std::raise(SIGKILL); };
  EXPECT_EXIT(Open()->search().ExpectRecords(20'000, die).IgnoreError(), ::testing::KilledBySignal(SIGKILL),
              "");
  const std::unique_ptr<Vault> vault = Open(), opened_before = Open();
  ExpectFound(*opened_before, 17);
  MakeLarge(*vault);
  AddBirths(*vault, 5);
  for (const int number : {1, 17, 35}) ExpectFound(*opened_before, number);
}

TEST_F(LargeTables, OfAnErasedRecordOnlyTheNumberStaysAndOfAWithdrawnOneNothing) {
  std::unique_ptr<Vault> vault = Open();
  AddBirths(*vault, 20);
  MakeLarge(*vault);
  for (int batch = 0; batch < 9; ++batch) AddBirths(*vault, 10);
  AddBirths(*vault, 3, /*confirm=*/false);
  const auto is_in_file = [&](int number) {
    const RecordKeys keys = vault->search().KeysWithoutWords(Birth(number, NameOf(number)).record, "");
    const Bytes file =
        *files::ReadWholeFile(File(), 1 << 24) + *files::ReadWholeFile(File() + "-wal", 1 << 24);
    return std::ranges::any_of(
        std::array{*keys.person, vault->key().WordHash(NameOf(number))},
        [&](auto hash) { return file.find(Writer().U64(hash << 16).bytes()) != Bytes::npos; });
  };
  for (const int number : {5, 25, 111}) EXPECT_TRUE(is_in_file(number));
  ASSERT_TRUE(vault->writer(TestPermit::Make()).Forget(RecordId(111)).ok());
  ASSERT_TRUE(vault->writer(TestPermit::Make()).EraseEnded({RecordId(5), RecordId(25)}).ok());
  for (const int number : {5, 25, 111}) EXPECT_FALSE(is_in_file(number)) << number;
  const identity::RecordType& birth = *identity::FindRecordType("birth");
  EXPECT_TRUE(*vault->search().HasErased(birth, "25"));
  EXPECT_EQ(*vault->search().Newest(birth, "111"), std::nullopt);
  ExpectFound(*vault, 26);
}

TEST_F(LargeTables, WhoIsRegisteredTwiceWaitsForTheClerk) {
  const std::unique_ptr<Vault> vault = Open();
  MakeLarge(*vault);
  AddBirths(*vault, 2);
  VaultBatch batch;
  for (const auto& [number, name] : std::map<int, std::string>{{3, NameOf(1)}, {4, "KAN"}, {5, "KAN"}})
    batch.records.push_back(Birth(number, name));
  ASSERT_TRUE(vault->writer(TestPermit::Make()).Add(batch).ok());
  std::vector<std::string> pairs;
  const std::vector<PossibleDuplicate> waiting = Waiting::Open(*vault, 0)->Duplicates(9).value();
  pairs.reserve(waiting.size());
  for (const PossibleDuplicate& pair : waiting)
    pairs.push_back(pair.records[0].second.number + pair.records[1].second.number);
  EXPECT_THAT(pairs, ::testing::ElementsAre("45", "13"));
}

TEST_F(LargeTables, AmongThousandsOfUnchangedRowsEachOtherOneIsNoticed) {
  const std::unique_ptr<Vault> vault = Open();
  MakeLarge(*vault);
  AddBirths(*vault, 1500);
  ASSERT_TRUE(vault->writer(TestPermit::Make()).SetStanding({RecordId(1300)}, Standing::kToRevoke).ok());
  RowComparer comparer(*vault, {});
  std::map<int, Known> others;
  int read_ahead = 0;
  for (int number = 1; number <= 1501; ++number) {
    HeldRecord row = Birth(number, NameOf(number), number == 1200 ? "Ibarro" : "Ibarra");
    const Comparison found =
        *comparer.Compare(row.record, row.number, vault->search().KeysWithoutWords(row.record, row.number),
                          AsStored(row.record, row.number));
    if (found.known != Known::kUnchanged) others[number] = found.known;
    if (found.known == Known::kUnchanged && !found.before) ++read_ahead;
  }
  EXPECT_EQ(others,
            (std::map<int, Known>{{1200, Known::kChanged}, {1300, Known::kEnded}, {1501, Known::kNew}}));
  EXPECT_GT(read_ahead, 400);
}

TEST_F(LargeTables, EachRecordOfABatchHasItsOwnNonce) {
  const auto vault = Open();
  AddBirths(*vault, 300);
  AddBirths(*vault, 300);
  EXPECT_THAT(*vault->storage().database().Integers<uint64_t>(
                  "SELECT count(DISTINCT substr(sealed, 1, 24)) FROM records"),
              ::testing::ElementsAre(600));
}

// _Fork runs no handlers, so its child is what a cloned virtual machine would be.
TEST_F(LargeTables, ACopyOfTheProcessRepeatsNoNonce) {
  const VaultKey key = VaultKey::New();
  const Bytes before = key.Seal(1, "record");
  const pid_t child = _Fork();
  if (child == 0) _exit(files::WriteFileAtomically(File(), key.Seal(1, "record")).ok() ? 0 : 1);
  ASSERT_EQ(waitpid(child, nullptr, 0), child);
  const std::set<Bytes> drawn = {before, key.Seal(1, "record"), files::ReadWholeFile(File(), 100).value()};
  EXPECT_EQ(drawn.size(), 3u);
}

TEST_F(LargeTables, TheSecondReadingGivesNothingThatWasChangedSinceTheFirst) {
  ASSERT_TRUE(files::WriteFileAtomically(File(), "checked, checked").ok());
  char piece[8];
  const auto first = FileSource::Open(File()).value();
  for (const uint64_t at : {0, 8}) ASSERT_TRUE(first->AsTable().read(at, piece, sizeof piece).ok());
  const std::vector<uint64_t> trail = first->TakeTrail();
  ASSERT_TRUE(files::WriteFileAtomically(File(), "checked, changed").ok());
  const auto second = FileSource::Open(File()).value();
  second->Follow(trail);
  EXPECT_TRUE(second->AsTable().read(0, piece, sizeof piece).ok());
  EXPECT_TRUE(absl::IsFailedPrecondition(second->AsTable().read(8, piece, sizeof piece).status()));
}

}  // namespace
}  // namespace symbolon::office
