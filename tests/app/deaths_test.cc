// A death that is registered here finds the person's records, also later ones and under other names.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class Deaths : public SmallOffice {
 protected:
  bool Waits(const Paper& death) { return Listed(death).waits; }
  // Returns the numbers of the records that the clerk is offered for this death.
  std::set<std::string> Offered(const Paper& death) {
    std::set<std::string> numbers;
    for (const DeathCandidate& one : Do(ShowNotice{.death_words = death.number()}).records)
      numbers.insert(one.number);
    return numbers;
  }
};

TEST_F(Deaths, OrdinarySpellingsMatchWhicheverIsPublishedFirst) {
  UseNewVault();
  // The names in the birth and in the death, and the day of birth according to the death.
  const std::vector<std::array<std::string, 3>> people = {
      {"Huanca, Ines", "Huanca Choque, Ines", "02-09"},
      {"Marchal, Aude", "Marchal, Aude Claire Lucie", "02-09"},
      {"Villers, Maud", "de Villers, Maud", "02-09"},
      {"Dizon, Luz", "Dizon-Santos, Luz", "02-09"},
      {"Gungor, Ozge", "Güngör, Özge", "02-09"},
      {"Alonto, Mohamed", "Alonto, Muhammad", "02-09"},
      {"Haddad, Yousra", "Haddad, Yusra", "02-09"},
      {"Rodrigues, Efren", "Rodriguez, Efren", "02-09"},
      {"Lacson, Cora", "Lacson, Cora", "09-02"},
      {"Bello, Rita", "Bello, Rita", "XX-XX"}};
  for (const std::string year : {"1921-", "1927-"}) {
    Papers births, deaths;
    for (const auto& [born_as, died_as, day] : people) {
      births.push_back(Born(born_as, year + "02-09"));
      deaths.push_back(Born(died_as, year + day).Death());
    }
    for (const Papers& rows : year == "1921-" ? std::array{births, deaths} : std::array{deaths, births}) {
      EXPECT_TRUE(Publish(rows).ok);
      Do(ListNotices{.catches_up = true});
    }
    for (size_t i = 0; i < people.size(); ++i) {
      EXPECT_TRUE(Waits(deaths[i])) << year << people[i][1];
      EXPECT_EQ(Offered(deaths[i]), std::set{births[i].number()});
    }
  }
}

TEST_F(Deaths, OneWithoutADateOfBirthWaitsOnlyIfTheNameIsKnown) {
  const Paper namesake = Born("Cano, Pilar", "").Death(), stranger = Born("Unrelated, Olga").Death();
  Publish({Born("Cano, Pilar")});
  Publish({namesake, stranger});
  EXPECT_TRUE(Waits(namesake));
  const std::string waiting = Encode(Do(ListNotices{.catches_up = true})).dump();
  EXPECT_EQ(waiting.find(stranger.number()), std::string::npos);
}

TEST_F(Deaths, AMarriageLinksADeathToABirth) {
  const Paper birth = Add(Born("Keller, Ruth", "1944-10-18")),
              death = Add(Born("Amsel, Ruth", "1944-10-18").Death());
  EXPECT_FALSE(Waits(death));
  Add(birth.Marriage("Amsel"));
  EXPECT_TRUE(Waits(death));
  EXPECT_EQ(Offered(death), std::set{birth.number()});
}

TEST_F(Deaths, AConfirmedOneIsAskedAgainOnlyForAnotherPersonOrDate) {
  const Paper death = Add(Add(birth_).Death().With({{"death_place", "Trta"}}));
  Confirm(NoticeOf(death), birth_);
  Do(CorrectRecord{The(death), {"death_place=Trat"}});
  EXPECT_FALSE(Waits(death));
  EXPECT_EQ(Status(birth_), "suspended");
  for (const char* const setting : {"death_date=2024-08-18", "birth_date=2024-08-03"}) {
    Do(CorrectRecord{The(death), {setting}});
    EXPECT_TRUE(Waits(death)) << setting;
    Do(DismissNotice{NoticeOf(death)});
  }
}

TEST_F(Deaths, SwappedTwinsComeBeforeTheClerk) {
  const Papers twins = {Add(Born("Thach, Kim")), Add(Born("Thach, Ngoc"))};
  const Paper death = Add(twins[0].Death());
  const uint64_t notice = NoticeOf(death);
  Confirm(notice, twins[0]);
  for (const int i : {0, 1}) {
    Do(CorrectRecord{
        The(twins[i]), {"given_name=" + twins[1 - i].values.at("given_name")}, {}, false, "valid"});
    EXPECT_TRUE(Waits(death));
  }
  Do(UndoDeath{notice, {}, true});
  EXPECT_TRUE(Waits(death));
  Confirm(notice, twins[1]);
  EXPECT_FALSE(Waits(death));
  EXPECT_EQ(Statuses(twins), "vs");
}

TEST_F(Deaths, AnErasedOneLeavesNeitherAMatchNorItsHash) {
  UseNewVault();
  const Paper death = Add(Add(birth_).Death());
  NoticeOf(death);
  Sql("CREATE TABLE heads_before AS SELECT head FROM notices");
  EXPECT_EQ(Count("SELECT count(*) FROM notice_matches"), 1U);
  Do(EraseRecords{The(death)});
  EXPECT_EQ(Count("SELECT count(*) FROM notice_matches"), 0U);
  EXPECT_EQ(Count("SELECT count(*) FROM notices, heads_before WHERE notices.head IS NOT heads_before.head"),
            1U)
      << "the sealed head has the hash";
}

}  // namespace
}  // namespace symbolon::app::walk
