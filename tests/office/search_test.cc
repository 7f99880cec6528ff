// Searches by name, date and parent, and the index of an office's unprinted records.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "office/rules/people.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/offices/offices.h"
#include "office/vault/search/record_finder.h"
#include "office/vault/search/search_index.h"
#include "office/vault/staff/sharing.h"
#include "office/vault/writing/record_writer.h"
#include "office/waiting/waiting.h"
#include "tests/identity/records.h"
#include "tests/office/sqlite_work.h"
#include "tests/office/test_permit.h"

namespace symbolon::office {
namespace {

class Searching : public ::testing::Test {
 protected:
  using Ids = std::vector<uint64_t>;

  void SetUp() override {
    ASSERT_NE(mkdtemp(folder_.data()), nullptr);
    vault_ = Vault::Open(folder_ + "/vault", {folder_ + "/key", {}}, true, SystemUser()).value();
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  HeldRecord Birth(const std::string& given = "SOMCHAI", const std::string& born = "1980-05-17",
                   const std::string& mother = "MALEE") {
    const std::string number = std::to_string(++numbers_);
    return {number, identity::RecordWith("birth", {{"family_name_latin", "SAETANG"},
                                                   {"given_name_latin", given},
                                                   {"birth_date", born},
                                                   {"mother_given_name_latin", mother},
                                                   {"registration_number", number}})};
  }
  std::vector<HeldRecord> Namesakes(size_t count, uint64_t office = 0, bool is_restricted = false) {
    std::vector<HeldRecord> all;
    while (all.size() < count) {
      all.push_back(Birth());
      all.back().office = OfficeId(office);
      all.back().is_restricted = is_restricted;
    }
    return all;
  }
  RecordWriter& writer() { return vault_->writer(TestPermit::Make()); }
  RecordId Add(std::vector<HeldRecord> records, bool confirms = true) {
    VaultBatch batch;
    batch.keep_until_ms = INT64_MAX;
    batch.records = std::move(records);
    EXPECT_TRUE(writer().Add(batch).ok());
    const uint64_t first = batch.first.value();
    EXPECT_TRUE(!confirms || writer().Confirm(batch.first, "receipt", first, AttestationNumber(first)).ok());
    return batch.first;
  }
  uint64_t CatchUp() {
    EXPECT_TRUE(SearchIndex(*vault_).CatchUp([](auto...) { return true; }).value());
    return SearchIndex(*vault_).Position()->value();
  }
  // Follows all pages, none of which may be empty.
  Ids Found(RecordQuery query, size_t most = 50) {
    Ids all;
    do {
      const RecordPage page = FindPage(*vault_, query, most).value();
      EXPECT_TRUE(query.after == 0 || !page.ids.empty());
      for (const RecordId id : page.ids) all.push_back(id.value());
      query.after = page.next.value_or(0);
    } while (query.after != 0);
    return all;
  }
  static Author ClerkOf(uint64_t office) { return {{Actor::Kind::kClerk, "ana", "stamp", OfficeId(office)}}; }

  std::string folder_ = ::testing::TempDir() + "symbolon-search-XXXXXX";
  std::unique_ptr<Vault> vault_;
  int numbers_ = 0;
};

TEST_F(Searching, FindsTheSameWithAndWithoutItsKeys) {
  std::vector<HeldRecord> births;
  births.push_back(Birth("MINH<ANH", "1991-03-04", "LAN"));
  births.push_back(Birth("MINHANH", "1991-XX-XX", "OEZLEM"));
  births.push_back(Birth("MARIA<JOSE", "1991-07-20", "LYNN"));
  births.push_back(Birth("MARIA", "1991-07-20"));
  Add(std::move(births));
  Add(Namesakes(40));
  const std::vector<std::pair<RecordQuery, Ids>> cases = {
      {{"minh anh saetang", "1991-03-04"}, {2, 1}},
      {{"Setang Minhanh", "1991-04-03"}, {2, 1}},
      {{"minhanh", "1991-03-05"}, {2}},
      {{"saetang", "1991-XX-XX"}, {4, 3, 2, 1}},
      {{"", "1991-07-XX"}, {4, 3, 2}},
      {{"maria luisa saetang", "1991-07-20"}, {4}},
      {{"marya"}, {}},
      {{.words = "marya", .similar = true}, {4, 3}},
      {{.parent = "Özlem"}, {2}},
      {{"saetang", "", "lan"}, {1}},
      {{.parent = "lan", .similar = true}, {3, 1}},
      {{"3", "1991-XX-XX"}, {3}},
      {{"3", "1992-XX-XX"}, {}},
      {{"maria", "1991-XX-XX", "", "death"}, {}},
      {{.parent = "--"}, {}},
      {{.similar = true}, {}},
  };
  for (int pass = 0; pass < 4; ++pass) {
    for (const auto& [query, ids] : cases)
      EXPECT_EQ(Found(query, 2), ids) << pass << " " << query.words << " " << query.born << query.parent;
    // The conversion to runs loses the keys.
    ASSERT_TRUE(pass == 1 ? vault_->search().ExpectRecords(20'000, [](uint64_t) {}).ok() : CatchUp() == 45);
  }
}

TEST_F(Searching, RestrictedNamesakesLeaveNoTraceInPages) {
  Add(Namesakes(5, 1, /*is_restricted=*/true));
  Add(Namesakes(50, 1));
  Add(Namesakes(600, 1, /*is_restricted=*/true));
  Add(Namesakes(50, 2));
  CatchUp();
  EXPECT_EQ(Found({"somchai"}).size(), 705U);
  const OfficeLog::As as(vault_->log(), ClerkOf(2));
  for (RecordQuery query : {RecordQuery{"somchai"}, {"somchay", "1980-05-17"}, {.parent = "malee"}}) {
    EXPECT_EQ(Found(query).size(), 100U);
    EXPECT_EQ(FindPage(*vault_, query, 50)->next, 656U);
    query.office = OfficeId(1);
    EXPECT_EQ(Found(query).size(), 50U);
  }
}

TEST_F(Searching, APassportsVisasFollowTheRecordsWithItsNumberOnLaterPages) {
  const auto visa = [](const std::string& number, const std::string& passport) {
    return HeldRecord{number, identity::RecordWith("visa", {{"family_name_latin", "KIM"},
                                                            {"visa_number", number},
                                                            {"passport_number", passport}})};
  };
  std::vector<HeldRecord> visas, cards;
  for (const char* const number : {"A-77", "B-77", "77", "EV4", "EV5", "EV6"})
    visas.push_back(visa(number, number[1] == '-' ? "78" : "077"));
  Add(std::move(visas));
  cards.push_back({"C1", identity::RecordWith("identity_document", {{"document_number", "C1"},
                                                                    {"replaces_document_number", "77"}})});
  Add(std::move(cards));
  for (int pass = 0; pass < 2; ++pass) {
    for (const size_t most : {1, 2, 50})
      EXPECT_EQ(Found({.words = "77", .by_passport = true}, most), (Ids{3, 2, 1, 6, 5, 4}));
    EXPECT_EQ(Found({"77"}), (Ids{3, 2, 1}));
    ASSERT_TRUE(vault_->search().ExpectRecords(20'000, [](uint64_t) {}).ok());
  }
}

TEST_F(Searching, TheOwnNumberComesFirstAndOnce) {
  ASSERT_TRUE(SetOfficePolicy(*vault_, {TypeBit(*identity::FindRecordType("birth"))}).ok());
  for (const uint64_t office : {1, 2, 3}) {
    numbers_ = 6;
    Add(Namesakes(1, office));
  }
  const OfficeLog::As as(vault_->log(), ClerkOf(2));
  EXPECT_EQ(Found({"7"}, 1), (Ids{2, 3, 1}));
}

TEST_F(Searching, KeysFollowWithdrawalsAndErasures) {
  Add(Namesakes(40));
  const RecordId pending = Add(Namesakes(40), /*confirms=*/false);
  EXPECT_EQ(CatchUp(), 41U);
  EXPECT_EQ(Found({.parent = "malee"}).size(), 80U);
  ASSERT_TRUE(writer().Forget(pending).ok());
  ASSERT_TRUE(writer().Erase({kFirstRecord}).ok() && writer().SetDone(*vault_->outbox().Due(9)).ok());
  RecordKeys keys;
  SearchIndex(*vault_).AddKeys(Birth().record, keys);
  EXPECT_EQ(vault_->record_index().FindAnyWord(keys.words)->size(), 39 * keys.words.size());
}

// A search fails at a damaged version, so damage shows which ones it reads.
TEST_F(Searching, NameAndDateReadNoNamesake) {
  std::vector<HeldRecord> births = Namesakes(40);
  births.push_back(Birth("SOMCHAI", "1980-05-18"));
  Add(std::move(births));
  CatchUp();
  ASSERT_TRUE(vault_->storage().database().Run("UPDATE records SET sealed = x'00' WHERE id <= 40").ok());
  EXPECT_FALSE(FindPage(*vault_, {"somchai saetang"}, 50).ok());
  EXPECT_EQ(Found({"somchai saetang", "1980-05-18"}), Ids{41});
}

TEST_F(Searching, AnOfficeHasItsOwnUnprintedRecords) {
  const auto count = [&](uint64_t office) {
    const OfficeLog::As as(vault_->log(), ClerkOf(office));
    return Waiting::Open(*vault_, 0)->ToPrint(999).value().size();
  };
  Add(Namesakes(120, 1));
  Add(Namesakes(2));
  const RecordId pending = Add(Namesakes(3, 1), /*confirms=*/false);
  EXPECT_EQ(count(1), 120U);
  ASSERT_TRUE(writer().Forget(pending).ok());
  Add(Namesakes(3, 2));
  ASSERT_TRUE(vault_->log().Note({Act::kPrint, IdRanges::Span(RecordId(2), 119)}).ok());
  EXPECT_EQ((Ids{count(0), count(1), count(2)}), (Ids{2, 1, 3}));
  EXPECT_EQ(*vault_->storage().database().Integers("SELECT id FROM print_tasks ORDER BY id"),
            (Ids{1, 121, 122}));
}

TEST_F(Searching, TheSizeOfAnImportCostsTheListOfTasksNothing) {
  const SqliteWork work;
  const auto add_table = [&](size_t count) {
    const RecordId first = Add(Namesakes(count, 1));
    Database& database = vault_->storage().database();
    ASSERT_TRUE(database.Run("INSERT INTO publication_batches VALUES (?1, ?2, ?2, 1)", first, count).ok());
  };
  const auto steps = [&](const Author& author, const Ids& expected) {
    const OfficeLog::As as(vault_->log(), author);
    Waiting waiting = Waiting::Open(*vault_, 0).value();
    EXPECT_TRUE(waiting.ToPrint(1).ok());  // This fills the index.
    const uint64_t before = SqliteWork::steps;
    const std::vector<Version> versions = waiting.ToPrint(9, Imports::kLeftOut).value();
    Ids ids(versions.size());
    std::ranges::transform(versions, ids.begin(), [](const Version& one) { return one.id.value(); });
    EXPECT_EQ(ids, expected);
    return SqliteWork::steps - before;
  };
  Add(Namesakes(1, 1));
  Add(Namesakes(1));
  add_table(110);
  const uint64_t of_office = steps(ClerkOf(1), {1}), of_vault = steps({SystemUser()}, {2, 1});
  add_table(600);
  EXPECT_LT(steps(ClerkOf(1), {1}), 2 * of_office);
  EXPECT_LT(steps({SystemUser()}, {2, 1}), 2 * of_vault);
  Add(Namesakes(1, 1));
  add_table(2);
  steps(ClerkOf(1), {713, 1});
  steps(ClerkOf(0), {2});
}

}  // namespace
}  // namespace symbolon::office
