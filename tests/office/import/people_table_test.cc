#include "tables/proposal/people_table.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/identity/encoded.h"
#include "tests/office/import/xlsx.h"

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// The ids of the open questions, or else each row as "line attribute=value ..." or "line fault", and then the account.
std::vector<std::string> PeopleIn(const std::string& file, const Answers& answers = {},
                                  const std::vector<std::string>& needed = {"family_name_latin",
                                                                            "given_name_latin"}) {
  auto table = PeopleTable::Open(FileOfBytes(file), *identity::FindRecordType("birth"), needed, answers);
  if (!table.ok()) return {std::string(table.status().message())};
  std::vector<std::string> lines, attributes;
  for (const Question& question : table->open_questions()) lines.push_back(question.id);
  if (!lines.empty()) return lines;
  for (uint64_t line = 0; table->Next(line, attributes).value(); attributes.clear())
    lines.push_back(fmt::format("{} {}{}", line, fmt::join(attributes, " "), table->fault()));
  const TableAccount account = table->Account();
  for (const std::string& column : account.unused) lines.push_back("unused " + column);
  lines.insert(lines.end(), account.warnings.begin(), account.warnings.end());
  return lines;
}

TEST(PeopleTable, IsReadLikeARegister) {
  EXPECT_THAT(PeopleIn("Visas;;\nFamily name;BIRTH_DATE;sex\nMoyo;19.05.2015;Mujer\n;;\nZulu;31.02.2015;F\n"),
              ElementsAre("3 family_name=Moyo birth_date=2015-05-19 sex=F", HasSubstr("5 birth_date: ")));
  Xlsx book;
  book.AddSheet("People", book.Texts({"family_name", "birth_date"}) +
                              Xlsx::Row({book.Shared("Moyo"), book.Number("42143", "14")}));
  EXPECT_THAT(PeopleIn(book.File()), ElementsAre("2 family_name=Moyo birth_date=2015-05-19"));
}

TEST(PeopleTable, KnowsTheHeadingsOfAProposal) {
  EXPECT_THAT(
      PeopleIn("Entry No.,Last name,Forenames,Born\nB-17,Moyo,Rudo,19.05.2015\n", {},
               {"registration_number", "family_name", "given_name", "birth_date"}),
      ElementsAre("2 family_name=Moyo given_name=Rudo birth_date=2015-05-19 registration_number=B-17"));
  EXPECT_THAT(PeopleIn("Apellido materno;Apellido paterno;Nombres\nRojas;Vega;Luz\n"),
              ElementsAre("2 family_name=Vega Rojas given_name=Luz"));
  EXPECT_THAT(PeopleIn("Full name\tSex\nRudo Moyo\tMujer\n"),
              ElementsAre("2 sex=F family_name=Rudo Moyo", HasSubstr("is a guess")));
  EXPECT_THAT(
      PeopleIn("Child,,Mother,\nFamily name,Given name,Family name,Given name\nMoyo,Rudo,Dube,Tendai\n"),
      ::testing::Contains("3 family_name=Moyo given_name=Rudo"));
}

TEST(PeopleTable, NamesUnusedColumnsUnlessOneMayBeNeeded) {
  EXPECT_THAT(PeopleIn("family_name,given_name,Notes,Date,Spare\nMoyo,Rudo,#REF!,03/04/2021,\n"),
              ElementsAre("2 family_name=Moyo given_name=Rudo", "unused Notes", "unused Date"));
  EXPECT_THAT(PeopleIn("family_name,Etunimi\nMoyo,Rudo\n"),
              ElementsAre(HasSubstr("no column seems to have given_name")));
  EXPECT_THAT(PeopleIn("family_name,Etunimi\nMoyo,Rudo\n", {{"attribute:given_name", "Etunimi"}}),
              ElementsAre("2 family_name=Moyo given_name=Rudo"));
  EXPECT_THAT(PeopleIn("family_name,Kylä\nMoyo,Gweru\n", {{"attribute:given_name", "none"}}),
              ElementsAre("2 family_name=Moyo", "unused Kylä"));
}

TEST(PeopleTable, AsksForNothingThatASpreadsheetHasSpoilt) {
  EXPECT_THAT(
      PeopleIn(
          "registration_number,family_name\n44.0,Moyo\n4.5E+01,Dube\nMar-24,Zulu\n47,#WERT!\n48,Nc?be\n"),
      ElementsAre(HasSubstr("changed_number"), HasSubstr("changed_number"), HasSubstr("unexpected_date"),
                  HasSubstr("spreadsheet_error"), "6 registration_number=48 family_name=Nc?be",
                  HasSubstr("damaged_letters")));
  EXPECT_THAT(PeopleIn("registration_number,family_name\n20152692512345600,Moyo\n"),
              ::testing::Contains(HasSubstr("digits_lost")));
}

TEST(PeopleTable, WarnsIfTheFamilyNamesAreLost) {
  for (const char* const table : {"Surname,Forenames\n,Rudo\n", "given_name\nRudo\n"})
    EXPECT_THAT(PeopleIn(table), ElementsAre("2 given_name=Rudo", HasSubstr("no row has a family name")));
}

TEST(PeopleTable, KeepsAPlaceholderThatMayBeAName) {
  const std::string table = "family_name,given_name\nLI,NA\nMOYO,N/A\n";
  EXPECT_THAT(PeopleIn(table), ElementsAre("2 family_name=LI given_name=NA", "3 family_name=MOYO",
                                           HasSubstr("'none:given_name:NA=yes'")));
  EXPECT_THAT(PeopleIn(table, {{"none:given_name:NA", "yes"}}),
              ElementsAre("2 family_name=LI", "3 family_name=MOYO"));
}

// A wrong guess would be answered with "nobody".
TEST(PeopleTable, WhatItLeavesOpenIsAsked) {
  const std::string table =
      identity::Encoded("family_name,birth_date,sex\nDvořák,03/04/2015,M\nMoyo,2015,H\n", "windows-1250");
  EXPECT_THAT(PeopleIn(table), ElementsAre("encoding"));
  EXPECT_THAT(PeopleIn(table, {{"encoding", "windows-1250"}}),
              ElementsAre("date:birth_date", "sex:H", "sex:M"));
  EXPECT_THAT(
      PeopleIn(
          table,
          {{"encoding", "windows-1250"}, {"date:birth_date", "MM/DD/YYYY"}, {"sex:H", "M"}, {"sex:M", "F"}}),
      ElementsAre("2 family_name=Dvořák birth_date=2015-03-04 sex=F",
                  "3 family_name=Moyo birth_date=2015-XX-XX sex=M"));
  EXPECT_THAT(PeopleIn("birth_date,sex\n2015-04-03,1\n2015,2\n"),
              ElementsAre("2 birth_date=2015-04-03 sex=M", "3 birth_date=2015-XX-XX sex=F"));
}

}  // namespace
}  // namespace symbolon::office
