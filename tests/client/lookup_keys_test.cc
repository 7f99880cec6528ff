#include "client/governance/lookup_keys.h"

#include <gmock/gmock.h>

#include <regex>

#include "files/atomic_file.h"
#include "identity/catalogue/catalogue.h"
#include "tests/identity/records.h"

namespace symbolon {
namespace {

using ledger::LookupRules;
using testing::HasSubstr;
using testing::SizeIs;

class LookupKeysTest : public testing::Test {
 protected:
  LookupKeysTest() {
    agency_.id = "BGD-ORG";
    agency_.record_types = {1};
  }
  absl::StatusOr<LookupRules> Change(const LookupChange& change, uint8_t seed = 1) {
    auto rules = ChangedLookupRules(agency_, change, identity::SecretOf(seed));
    if (rules.ok()) agency_.lookup = *rules;
    return rules;
  }
  ledger::Agency agency_;
};

TEST_F(LookupKeysTest, BeginWithTheUsualProfilesAndNobodyMayAsk) {
  const auto rules = Change({});
  ASSERT_TRUE(rules.ok()) << rules.status();
  EXPECT_THAT(rules->keys, SizeIs(6)) << "strict, no_place, short_name, name_set, heard, one_family_name";
  EXPECT_THAT(rules->budgets, SizeIs(0));
  EXPECT_EQ(*Change({}), *rules) << "the same call changes nothing";
}

TEST_F(LookupKeysTest, BudgetsAreForEachAskerAndPurpose) {
  ASSERT_TRUE(
      Change({.budgets = {"all:all:all:registration:200", "VNM-XNC:birth:strict:registration:0"}}).ok());
  const auto of = [&](const char* asker, uint16_t profile) {
    return BudgetOf(agency_.lookup, asker, 1, profile, "registration");
  };
  EXPECT_EQ(of("UNHCR-REG", 1), 200u);
  EXPECT_EQ(of("VNM-XNC", 1), 0u);
  EXPECT_EQ(of("VNM-XNC", 2), 200u);
  ASSERT_TRUE(Change({.budgets = {"VNM-XNC:birth:strict:registration:50"}}).ok());
  EXPECT_EQ(of("VNM-XNC", 1), 50u);
  // "all" does not permit what needs few guesses.
  ASSERT_TRUE(Change({.add = {"birth:birth_year_only"}, .budgets = {"all:all:all:visa:9"}}).ok());
  EXPECT_EQ(BudgetOf(agency_.lookup, "UNHCR-REG", 1, 5, "visa"), 0u);
  EXPECT_THAT(std::string(Change({.budgets = {"all:birth:parents:visa:5"}}).status().message()),
              HasSubstr("--add birth:parents"));
  EXPECT_THAT(std::string(Change({.budgets = {"UNHCR-REG:birth:strict:200"}}).status().message()),
              HasSubstr("write ASKER"));
  EXPECT_THAT(std::string(Change({.budgets = {"all:birth:document:visa:200"}}).status().message()),
              HasSubstr("no such records"));
}

TEST_F(LookupKeysTest, TheGuidesQuotasForNineteenPartnersFitTheLimitOfRows) {
  Bytes guide = files::ReadWholeFile(SYMBOLON_SOURCE_DIR "/docs/guides/lookups.md", 1 << 20).value();
  guide = guide.substr(guide.find("## Quotas for many partners"));
  guide.resize(guide.find("\n## "));
  LookupChange change;
  const std::regex budget(R"(--budget (\$partner)?([a-zA-Z0-9_:-]+))");
  for (std::sregex_iterator found(guide.begin(), guide.end(), budget), end; found != end; ++found) {
    if (!(*found)[1].matched) change.budgets.push_back((*found)[2]);
    for (int i = 0; (*found)[1].matched && i < 19; ++i)
      change.budgets.push_back("STATE-" + std::to_string(i) + (*found)[2].str());
  }
  agency_.record_types.clear();
  for (const char* const type : {"birth", "death", "identity_document", "travel_document"})
    agency_.record_types.push_back(identity::FindRecordType(type)->type);
  ASSERT_EQ(Change(change).status(), absl::OkStatus());
  EXPECT_FALSE(FindOpenQuotas(agency_, agency_.lookup));
  AllowTagging(agency_.id, agency_.lookup);
  EXPECT_TRUE(CheckLookupRules(agency_.lookup).ok());
  EXPECT_THAT(guide, HasSubstr("| in all | " + std::to_string(agency_.lookup.budgets.size()) + " |"));
}

TEST_F(LookupKeysTest, QuotasThatOpenRefugeesOrDeathsToAllAreFoundAndTheirRemedyEndsThem) {
  const auto open = [&] { return FindOpenQuotas(agency_, agency_.lookup); };
  ASSERT_TRUE(
      Change({.add = {"all:all"}, .budgets = {"all:birth:all:border:500", "VNM-XNC:all:all:border:5"}}).ok());
  ASSERT_TRUE(Change({.budgets = {"all:death:all:border:500"}}).ok());
  EXPECT_FALSE(open()) << "the agency issues no deaths";
  for (const char* const type : {"death", "protection_status"})
    agency_.record_types.push_back(identity::FindRecordType(type)->type);
  EXPECT_THAT(open().value().what, HasSubstr("your deaths,"));
  ASSERT_TRUE(Change({.add = {"protection_status:birth_year_only"},
                      .budgets = {"all:all:all:border:500", "all:protection_status:birth_year_only:visa:1"}})
                  .ok());
  EXPECT_THAT(open().value().what, HasSubstr("your deaths and protection statuses,"));

  const std::string remedy = open()->remedy;
  const std::regex budget(R"(--budget (\S+))");
  LookupChange end;
  for (std::sregex_iterator found(remedy.begin(), remedy.end(), budget), last; found != last; ++found)
    end.budgets.push_back((*found)[1]);
  ASSERT_TRUE(Change(end).ok());
  EXPECT_FALSE(open());
  EXPECT_EQ(BudgetOf(agency_.lookup, "VNM-XNC", identity::FindRecordType("death")->type,
                     identity::FindLookupProfile("strict")->id, "border"),
            5u);
}

TEST_F(LookupKeysTest, KeysAreReplacedWithAnOverlap) {
  ASSERT_TRUE(Change({}).ok());
  const LookupRules old = agency_.lookup;
  ASSERT_TRUE(Change({.next_epoch = true}, 2).ok());
  EXPECT_THAT(agency_.lookup.keys, SizeIs(12));
  EXPECT_THAT(std::string(Change({.next_epoch = true}, 3).status().message()), HasSubstr("--end-old"));
  ASSERT_TRUE(Change({.end_old = true}, 2).ok());
  EXPECT_THAT(agency_.lookup.keys, SizeIs(6));
  EXPECT_EQ(agency_.lookup.keys[0].epoch, 2u);
  EXPECT_NE(agency_.lookup.keys[0].key, old.keys[0].key);
  ASSERT_TRUE(Change({.next_epoch = true, .end_old = true}, 4).ok()) << "at once, after a theft";
  EXPECT_THAT(agency_.lookup.keys, SizeIs(6));
  EXPECT_EQ(agency_.lookup.keys[0].epoch, 3u);
}

TEST_F(LookupKeysTest, AProfileGoesWithItsBudgets) {
  ASSERT_TRUE(
      Change({.budgets = {"all:birth:name_set:registration:200", "all:birth:strict:registration:9"}}).ok());
  EXPECT_THAT(agency_.lookup.keys, SizeIs(2)) << "only for what may be asked";
  ASSERT_TRUE(Change({.remove = {"birth:name_set"}}).ok());
  EXPECT_THAT(agency_.lookup.keys, SizeIs(1));
  EXPECT_THAT(agency_.lookup.budgets, SizeIs(1));
}

}  // namespace
}  // namespace symbolon
