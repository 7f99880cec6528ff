// A person is asked about columns, and each answer changes one of them.

#include "tables/proposal/column_review.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "tables/proposal/column_choices.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/table_sample.h"
#include "tables/table/table_row.h"
#include "tables/text/foreign_words.h"
#include "tables/text/sum_row.h"

namespace symbolon::office {
namespace {

class ColumnsOfPerson : public ::testing::Test {
 protected:
  ReviewedProposal Review() const {
    const ProposalOptions options{
        .record_type = "", .country = "FIN", .find_provinces = {}, .is_for_person = true};
    return ProposeToPerson(options, said_,
                           [&](const ProposalOptions& all) {
                             return ProposeMapping(ReadTableSample(FileOfBytes(table_)).value(), all);
                           })
        .value();
  }
  ReviewedColumn Column(const std::string& name) const {
    const std::vector<ReviewedColumn> columns = Review().review.columns;
    return *std::ranges::find(columns, name, &ReviewedColumn::name);
  }
  // Takes the first choice with that reading.
  void Say(const std::string& name, const std::string& reading) {
    const ReviewedColumn column = Column(name);
    said_.columns.push_back(std::ranges::find(column.choices, reading, &ColumnChoice::reading)->answer);
  }

  std::string table_ =
      "Tunnus;Sukunimi;Etunimet;Sukupuoli;Syntynyt;Kirjattu;Kansalaisuus\n"
      "A-17;Virtanen;Aino;nainen;13.06.2025;22.06.2025;suomalainen\n"
      "A-18;Korhonen;Eino;mies;14.06.2025;23.06.2025;suomalainen\n"
      "A-19;Laine;Helmi;nainen;15.06.2025;24.06.2025;Ruotsi\n";
  PersonsAnswers said_{.answers = {{"type", "birth"}}};
};

TEST_F(ColumnsOfPerson, UnknownHeadingsLeaveTheTypeInDoubt) {
  EXPECT_FALSE(Review().review.asks_type);
  said_ = {};
  EXPECT_TRUE(Review().review.asks_type);
}

TEST_F(ColumnsOfPerson, AReadingByCellsCountsOnlyOnceItIsConfirmed) {
  EXPECT_EQ(Column("Kirjattu").state, ReviewedColumn::State::kGuessed);
  EXPECT_EQ(Column("Kirjattu").reading.reading, "registration_date");
  EXPECT_EQ(Review().proposal.FieldOf("Kirjattu"), nullptr);
  said_.columns = Review().review.confirmation;
  EXPECT_FALSE(Review().review.HasOpenColumn());
  EXPECT_EQ(Review().proposal.FieldOf("Kirjattu")->slot->name, "registration_date");
}

TEST_F(ColumnsOfPerson, OnlyChoicesThatFitTheCellsComeFirst) {
  std::vector<std::string> fitting;
  for (const ColumnChoice& choice : Column("Syntynyt").choices) {
    if (choice.fits) fitting.push_back(choice.reading);
  }
  EXPECT_THAT(fitting, ::testing::ElementsAre("", "birth_date", "registration_date"));
}

TEST(MarriageDate, IsNotGuessedFromAColumnOfCancellations) {
  const std::string table =
      "Entry No,Date of registration,Groom surname,Bride surname,Cancelled\n1,15/07/2020,Moreau,Osei,\n"
      "2,16/07/2020,Patel,Quigley,x\n3,17/07/2020,Brennan,Okafor,14/02/2020\n";
  const ProposalOptions options{.record_type = "marriage", .country = "GBR", .find_provinces = {}};
  const Proposal proposal = ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value();
  EXPECT_EQ(proposal.FieldOf("Cancelled"), nullptr);
}

TEST_F(ColumnsOfPerson, OnlyTheHeadingCancelledItselfMakesAYesRevoke) {
  const auto with = [&](const std::string& heading, const std::string& no, const std::string& yes) {
    table_ = "Number,Surname,Given names,Sex,Date of birth,Date of registration," + heading + "\n";
    for (const std::string row : {"1", "2", "3", "4"})
      table_ += row + "/24,Mora,Noa,F,2024-01-14,2024-02-13," + (row == "1" ? no : yes) + "\n";
    return Column(heading);
  };
  using Words = decltype(ColumnChoice::words);
  EXPECT_EQ(with("Cancelled", "N", "Y").reading.words, (Words{{"N", "valid"}, {"Y", "revoked"}}));
  EXPECT_EQ(with("Annulé", "0", "1").reading.words, (Words{{"0", "valid"}, {"1", "revoked"}}));
  EXPECT_EQ(with("Cancelled", "N", "maybe").state, ReviewedColumn::State::kUnknown);
  const ReviewedColumn other = with("Cancellation requested", "N", "Y");
  EXPECT_EQ(other.state, ReviewedColumn::State::kUnknown);
  EXPECT_EQ(other.choices.front().reading, kStatusReading);
}

TEST_F(ColumnsOfPerson, WhatADoubtAsksIsNeitherAskedNorShownBefore) {
  table_ =
      "Number,Surname,Given names,Sex,Date of birth,Date of registration\n"
      "7/24,Null,Noa,F,2024-01-14,2024-02-13\n8/24,Soto,Ida,F,1900-01-01,2024-02-14\n"
      "9/24,Sikora (anulowany),Eva,F,2024-01-16,2024-02-15\n";
  const ReviewedProposal table = Review();
  for (const Question& question : table.proposal.questions) EXPECT_EQ(question.id, "type");
  EXPECT_TRUE(table.review.evident.empty());
  said_.answers["none:Date of birth:1900-01-01"] = "yes";
  EXPECT_THAT(Review().proposal.FieldOf("Date of birth")->placeholders, ::testing::ElementsAre("1900-01-01"));
}

TEST_F(ColumnsOfPerson, OneAnswerNamesTheAgencysCitizensAndTheForeigners) {
  Say("Kansalaisuus", "nationality");
  EXPECT_EQ(Review().proposal.FieldOf("Kansalaisuus")->values,
            (Translations{{"suomalainen", "FIN"}, {"Ruotsi", "SWE"}}));
}

TEST_F(ColumnsOfPerson, AWordThatOnlyBeginsLikeACountryIsAskedAbout) {
  table_.replace(table_.find("Ruotsi"), std::string("Ruotsi").size(), "slovenská");
  Say("Kansalaisuus", "nationality");
  EXPECT_EQ(Review().proposal.FieldOf("Kansalaisuus")->values.at("slovenská"), std::nullopt);
}

TEST_F(ColumnsOfPerson, ALaterAnswerTakesTheAttributeAndLeavesTheRest) {
  Say("Sukunimi", "family_name");
  Say("Syntynyt", "registration_date");
  Say("Kirjattu", "registration_date");
  EXPECT_EQ(Column("Kirjattu").reading.reading, "registration_date");
  EXPECT_EQ(Column("Syntynyt").reading.reading, "birth_date");
  said_.answers["type"] = "death";
  EXPECT_EQ(Column("Sukunimi").reading.reading, "family_name");
}

TEST_F(ColumnsOfPerson, RejectingOneGuessedDateKeepsTheOthers) {
  Say("Kirjattu", "");
  EXPECT_EQ(Column("Syntynyt").state, ReviewedColumn::State::kGuessed);
  EXPECT_EQ(Column("Syntynyt").reading.reading, "birth_date");
}

TEST_F(ColumnsOfPerson, TheBannsAreNotGuessedToBeTheWedding) {
  said_.answers["type"] = "marriage";
  table_ =
      "Akte;Huwelijksdatum;Bruidegom;Geboren;Bruid;Geboortedag;Ondertrouw\n"
      "H-101;14-03-2024;Jan Veld;21-05-1990;Sanne Brinkhof;03-07-1992;15-01-2024\n"
      "H-102;22-03-2024;Daan Oosterink;02-11-1985;Zoë de Wilde;19-01-1988;20-01-2024\n";
  EXPECT_EQ(Column("Huwelijksdatum").state, ReviewedColumn::State::kUnknown);
  EXPECT_EQ(Column("Ondertrouw").state, ReviewedColumn::State::kUnknown);
  Say("Huwelijksdatum", "marriage_date");
  Say("Ondertrouw", "");
  EXPECT_EQ(Column("Geboren").reading.reading, "party_1_birth_date");
  EXPECT_EQ(Column("Geboortedag").reading.reading, "party_2_birth_date");
}

TEST(ForeignMonths, AMonthThatTwoLanguagesReadDifferentlyIsNotGuessed) {
  EXPECT_EQ(LanguageOfMonths({"2 listopada 2024"}, "THA"), "");
  EXPECT_EQ(LanguageOfMonths({"2 listopada 2024"}, "HRV"), "hr");
  EXPECT_EQ(LanguageOfMonths({"2 listopada 2024", "1 grudnia 2024"}, "HRV"), "pl");
  EXPECT_EQ(LanguageOfMonths({"2 March 2024"}, "POL"), "");
  EXPECT_EQ(WithEnglishMonth("2 listopada 2024 r.", "pl"), "2 November 2024");
  EXPECT_EQ(WithEnglishMonth("2024. március 5.", "hu"), "5 March 2024");
  EXPECT_EQ(WithEnglishMonth("5 ŞUBAT 2024", "tr"), "5 February 2024");
  EXPECT_EQ(WithEnglishMonth("około 5 marca 2024", "pl"), "około 5 marca 2024");
}

TEST(LabelledCount, IsNoNameWithANumber) {
  EXPECT_TRUE(IsLabelledCount({"Razem: 6", "", ""}, 9));
  EXPECT_TRUE(IsLabelledCount({"Toplam", "", "6"}, 6));
  EXPECT_FALSE(IsLabelledCount({"Nowak", "", "7"}, 6));
  EXPECT_FALSE(IsLabelledCount({"A6", "", ""}, 6));
}

}  // namespace
}  // namespace symbolon::office
