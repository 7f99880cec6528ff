// What is attested comes from a heading, the cells or an answer, for a job and for a person.

#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "files/atomic_file.h"
#include "office/publish/propose.h"
#include "tables/proposal/column_choices.h"
#include "tables/proposal/column_review.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tests/office/real_export.h"

namespace symbolon::office {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Not;

constexpr char kIndexOfMarriages[] =
    "Surname,Given Names,Sex,Spouse Surname,Spouse Given Names,Spouse Sex,Place of Marriage,Date of Marriage,"
    "Registration Number,Registration Date\n"
    "Torvane,Ellen,Female,Marlick,Oscar,Male,Perth,14/03/2024,301,18/03/2024\n"
    "Dravine,Hugh,Male,Quillon,Ada,Female,Perth,15/03/2024,302,19/03/2024\n";

constexpr char kCongoleseBirths[] =
    "Numéro d'acte;Date d'enregistrement;Nom;Post-nom;Prénom;Sexe;Date de naissance\n"
    "101/2024;14/03/2024;MULORA;KATENDU;Espoir;M;20/02/2024\n"
    "102/2024;15/03/2024;NZAVULA;MBOKALI;Grâce;F;25/02/2024\n"
    "103/2024;18/03/2024;TSHILOMO;KABEZA;;F;01/03/2024\n";

class BareGuess : public RealExport {
 protected:
  BareGuess() { lists_all_ = true; }

  static std::string With(const std::string& table, const std::map<std::string, std::string>& replaced) {
    return absl::StrReplaceAll(table, replaced);
  }
  static std::string Marriages(const std::string& first, const std::string& second) {
    return "Entry No.,Registered on,Date of marriage," + first + " surname," + second +
           " surname\n1/24,18/03/2024,14/03/2024,Adler,Brandt\n2/24,19/03/2024,15/03/2024,Roth,Vogel\n";
  }
  // The last column has `heading` and the `cells`.
  static std::string People(const std::string& heading, const Lines& cells) {
    return "Registration number,Date of registration,Surname,Given names,Sex," + heading +
           "\n401,14/03/2024,Torvane,Ellen,F," + cells.at(0) + "\n402,15/03/2024,Marlick,Oscar,M," +
           cells.at(1) + "\n403,18/03/2024,Dravine,Nora,F," + cells.at(2) + "\n";
  }

  Proposal Proposed(const std::string& table, const std::map<std::string, std::string>& chosen = {},
                    const std::string& type = "") const {
    EXPECT_TRUE(files::WriteFileAtomically(file_, table).ok());
    return ProposeForFile(file_, {.record_type = type, .country = "", .find_provinces = {}, .chosen = chosen},
                          remembered_)
        .value();
  }
  static Lines Required(const Proposal& proposal) {
    Lines ids;
    for (const Question& question : proposal.questions) {
      if (question.open && question.is_required) ids.push_back(question.id);
    }
    return ids;
  }

  ReviewedProposal Reviewed(const std::string& table) const {
    EXPECT_TRUE(files::WriteFileAtomically(file_, table).ok());
    return ProposeToPerson({.record_type = "", .country = "", .find_provinces = {}, .is_for_person = true},
                           said_, [&](const ProposalOptions& all) { return ProposeForFile(file_, all); })
        .value();
  }
  ReviewedColumn Column(const std::string& table, const std::string& name) const {
    const std::vector<ReviewedColumn> columns = Reviewed(table).review.columns;
    return *std::ranges::find(columns, name, &ReviewedColumn::name);
  }
  Lines FirstChoices(const std::string& table, const std::string& name) const {
    const ReviewedColumn column = Column(table, name);
    Lines readings;
    for (const ColumnChoice& choice : column.choices) {
      if (choice.fits) readings.push_back(choice.reading);
    }
    return readings;
  }
  void Say(const std::string& table, const std::string& name, const std::string& reading) {
    said_.columns.push_back(PlainChoice(name, reading, Reviewed(table).proposal).answer);
  }

  PersonsAnswers said_;
};

TEST_F(BareGuess, AnIndexOfMarriagesGivesBothSpousesTheirOwnSexes) {
  EXPECT_THAT(Propose(kIndexOfMarriages), IsEmpty());
  EXPECT_THAT(Values("marriage_date"), ElementsAre("2024-03-14", "2024-03-15"));
  EXPECT_THAT(Values("party_1_given_name"), ElementsAre("Ellen", "Hugh"));
  EXPECT_THAT(Values("party_1_sex"), ElementsAre("F", "M"));
  EXPECT_THAT(Values("party_2_given_name"), ElementsAre("Oscar", "Ada"));
  EXPECT_THAT(Values("party_2_sex"), ElementsAre("M", "F"));
  const Proposal named = Proposed(
      kIndexOfMarriages, {{"Surname", "party_1_family_name"}, {"Spouse Surname", "party_2_family_name"}});
  EXPECT_EQ(named.FieldOf("Sex")->slot->name, "party_1_sex");
  EXPECT_EQ(named.FieldOf("Spouse Sex")->slot->name, "party_2_sex");
}

TEST_F(BareGuess, APersonWhoExchangesTheSpousesIsAskedAboutAllTheirColumns) {
  Say(kIndexOfMarriages, "Surname", "party_2_family_name");
  Say(kIndexOfMarriages, "Spouse Surname", "party_1_family_name");
  Say(kIndexOfMarriages, "Sex", "party_2_sex");
  Say(kIndexOfMarriages, "Spouse Sex", "party_1_sex");
  for (const char* const name : {"Given Names", "Spouse Given Names"})
    EXPECT_EQ(Column(kIndexOfMarriages, name).state, ReviewedColumn::State::kUnknown) << name;
}

TEST_F(BareGuess, AWeddingIsNoBirthday) {
  EXPECT_EQ(Proposed(kIndexOfMarriages, {}, "birth").FieldOf("Date of Marriage"), nullptr);
  said_.answers["type"] = "birth";
  EXPECT_EQ(Column(kIndexOfMarriages, "Date of Marriage").reading.reading, "");
  // A register of births may note the parents' wedding.
  EXPECT_EQ(Proposed(People("Date of birth,Date of marriage", Lines(3, "20/02/2024,13/05/2019"))).type->name,
            "birth");
}

TEST_F(BareGuess, APromptRegistrationOfAnUnknownEventProvesNoBirth) {
  const std::string table = People("Place of birth,Trouwdag", Lines(3, "Delft,13/03/2024"));
  EXPECT_THAT(Required(Proposed(table)), Contains("type"));
  EXPECT_TRUE(Reviewed(table).review.asks_type);
}

TEST_F(BareGuess, OnlyAWordSuchAsGroomTellsASex) {
  EXPECT_THAT(Propose(Marriages("Bride's", "Groom's")), IsEmpty());
  EXPECT_THAT(Values("party_1_family_name"), ElementsAre("Brandt", "Vogel"));
  EXPECT_THAT(Values("party_1_sex"), ElementsAre("M", "M"));
  EXPECT_THAT(Values("party_2_sex"), ElementsAre("F", "F"));
  const auto both = ElementsAre("attribute:party_1_sex", "attribute:party_2_sex");
  for (const std::string word : {"Spouse", "Partner", "Époux", "Contrayente"})
    EXPECT_THAT(Required(Proposed(Marriages(word + " 1", word + " 2"))), both) << word;
  const Proposal exchanged =
      Proposed(Marriages("Wife", "Husband"),
               {{"Wife surname", "party_1_family_name"}, {"Husband surname", "party_2_family_name"}});
  EXPECT_THAT(MappingText(exchanged), ::testing::HasSubstr("party_1_sex = { const = \"F\" }"));
}

TEST_F(BareGuess, NoSexIsConstantBesideAnUnusedColumnOfSexes) {
  const std::string table =
      With(Marriages("Groom", "Bride"),
           {{"surname\n", "surname,Geslacht\n"}, {"t\n", "t,Male\n"}, {"l\n", "l,Female\n"}});
  EXPECT_THAT(Required(Proposed(table)), Contains("attribute:party_1_sex"));
  EXPECT_THAT(Required(Proposed(table, {{"Geslacht", ""}})), IsEmpty());
}

TEST_F(BareGuess, OneAnswerGivesTheSexesOfAllCouplesAndIsRemembered) {
  const std::string table = Marriages("Spouse 1", "Spouse 2");
  EXPECT_THAT(Propose(table, {{"attribute:party_1_sex", "all:F,M"}}), IsEmpty());
  Remember();
  EXPECT_THAT(Propose(table), IsEmpty());
  EXPECT_THAT(Values("party_1_sex"), ElementsAre("F", "F"));
  EXPECT_THAT(Values("party_2_sex"), ElementsAre("M", "M"));
}

TEST_F(BareGuess, NothingIsPublishedWhileTheOrderOfDayAndMonthIsOpen) {
  const std::string table =
      With(People("Date of birth", Lines(3, "01/02/2024")), {{"14/", "04/"}, {"15/", "05/"}, {"18/", "08/"}});
  Propose(table, {{"date:Date of birth", "DD/MM/YYYY"}});
  EXPECT_TRUE(IsHeldBack());
  Propose(table, {{"date:Date of birth", "DD/MM/YYYY"}, {"date:Date of registration", "DD/MM/YYYY"}});
  EXPECT_FALSE(IsHeldBack());
  Remember();
  Propose(table);
  EXPECT_FALSE(IsHeldBack());
}

TEST_F(BareGuess, ABareDayMonthAndYearNeedAnAnswerToBeTheDateOfRegistration) {
  const std::string table =
      "Entry No.,Day,Month,Year,Surname,Sex,Date of birth\n401,14,3,2024,Torvane,F,20/02/2024\n"
      "402,15,3,2024,Marlick,M,25/02/2024\n";
  EXPECT_THAT(Required(Proposed(table)), Contains("attribute:registration_date"));
  for (int night = 1; night <= 2; ++night) {
    EXPECT_THAT(Propose(table, {{"attribute:registration_date", "Year"}, {"type", "birth"}}), IsEmpty());
    EXPECT_THAT(Values("registration_date"), ElementsAre("2024-03-14", "2024-03-15"));
    Remember();
  }
}

TEST_F(BareGuess, ASecondColumnOfANameIsJoinedToTheFirst) {
  EXPECT_THAT(FirstChoices(kCongoleseBirths, "Post-nom"),
              ::testing::IsSupersetOf({"family_name", "given_name"}));
  EXPECT_THAT(FirstChoices(kCongoleseBirths, "Post-nom"), Not(Contains("nationality")));
  Say(kCongoleseBirths, "Post-nom", "family_name");
  Read(kCongoleseBirths, MappingText(Reviewed(kCongoleseBirths).proposal));
  EXPECT_THAT(Values("family_name"), ElementsAre("MULORA KATENDU", "NZAVULA MBOKALI", "TSHILOMO KABEZA"));
  Remember();
  EXPECT_THAT(Proposed(With(kCongoleseBirths, {{"Sexe", "Genre"}})).FieldOf("Nom")->columns,
              ElementsAre("Nom", "Post-nom"));

  const std::string spanish = With(kCongoleseBirths, {{"Nom;Post-nom;Prénom", "Nombres;Otro;Apellidos"}});
  EXPECT_THAT(Proposed(spanish, {{"Otro", "given_name"}}).FieldOf("Otro")->columns,
              ElementsAre("Nombres", "Otro"));
}

TEST_F(BareGuess, AWholeNameIsNotJoinedToItsOwnPart) {
  const std::string table =
      With(People("Name", {"Ellen Torvane", "Oscar Marlick", "Nora Dravine"}), {{"Surname", "Sukunimi"}});
  EXPECT_THAT(Proposed(table, {{"Sukunimi", "family_name"}}).FieldOf("Sukunimi")->columns,
              ElementsAre("Sukunimi"));
}

TEST_F(BareGuess, AYearOfBirthIsADateOfBirth) {
  const Lines years = {"1961", "1974", "1988"};
  for (const Lines& cells : {years, Lines{"2504", "2517", "2531"}}) {
    EXPECT_THAT(Propose(People("Year of birth", cells), {{"type", "birth"}}), IsEmpty());
    EXPECT_THAT(Values("birth_date"), ElementsAre("1961-XX-XX", "1974-XX-XX", "1988-XX-XX"));
  }
  said_.answers["type"] = "birth";
  EXPECT_EQ(FirstChoices(People("Syntymävuosi", years), "Syntymävuosi").at(1),
            "birth_date");  // after "not published"
}

TEST_F(BareGuess, AnotherStatusIsNotGuessedToBeTheRecords) {
  for (const std::string heading : {"status_kawin", "Employment status"}) {
    const std::string table =
        People("Date of birth," + heading, {"20/02/2024,2", "25/02/2024,2", "01/03/2024,1"});
    EXPECT_THAT(Propose(table), ElementsAre("unused=none"));
    EXPECT_EQ(survey_.good, 3U);
    EXPECT_TRUE(IsHeldBack());
  }
}

TEST_F(BareGuess, AYearWithGroupedDigitsMakesNoNumber) {
  Propose(
      "Year;Entry No.;Registered on;Surname;Sex;Date of birth\n2022;2.021;14/03/2022;Roth;F;13/03/2022\n"
      "2,022;2;14/03/2022;Adler;F;13/03/2022\n2.022;3;14/03/2022;Vogel;F;13/03/2022\n",
      {{"attribute:registration_number", "Year"}});
  EXPECT_THAT(Refusals(), ElementsAre("3 Year changed_number", "4 Year changed_number"));
}

TEST_F(BareGuess, AProgramsInfinityMakesNoNumber) {
  Read(
      "Entry No.,Registered on,Surname,Given names,Sex,Date of "
      "birth\ninf,14/03/2022,Roth,Eva,F,13/03/2022\n");
  EXPECT_THAT(Warnings(), ElementsAre("2 Entry No. looks_like_none"));
}

TEST_F(BareGuess, TheReplacedDocumentIsFoundByItsHeading) {
  const auto attribute = [&](const std::string& heading, const std::string& cell) {
    const Proposal proposal = Proposed(heading + ",Passport No,Surname,Date of issue\n" + cell +
                                           ",X9014002,Tran,2024-05-20\n,X9014003,Pham,2024-05-20\n",
                                       {}, "travel_document");
    EXPECT_EQ(proposal.FieldOf("Passport No")->slot->name, "document_number") << heading;
    const ProposedField* const field = proposal.FieldOf(heading);
    return field == nullptr ? "" : std::string(field->slot->name);
  };
  for (const char* const heading :
       {"Previous Passport Number", "Replaces", "Replaced document", "Old passport no", "N° ancien passeport",
        "Número del pasaporte anterior", "replaces_document_number"})
    EXPECT_EQ(attribute(heading, "B7710001"), "replaces_document_number") << heading;
  EXPECT_EQ(attribute("Replaced by", "B7710001"), "");
  EXPECT_EQ(attribute("Replaced passport", "Y"), "");
  EXPECT_EQ(attribute("Old passport", "2014-05-20"), "");
  EXPECT_EQ(attribute("Previous passport expiry", "2024-05-28"), "");
}

}  // namespace
}  // namespace symbolon::office
