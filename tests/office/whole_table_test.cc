// Nothing in a table is passed over silently: it gives the right records, or a question or a warning that names the cause.

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>

#include <random>

#include "identity/canonical/register_number.h"
#include "tests/office/import/xlsx.h"
#include "tests/office/real_export.h"

namespace symbolon::office {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::StartsWith;

class WholeTable : public RealExport {
 protected:
  WholeTable() { lists_all_ = true; }

  // Three births, and for each further column its name and cells.
  static std::string Births(const std::vector<Lines>& more = {}) {
    Lines rows = {"Entry No.,Registered on,Surname,Given names,Sex,Date of birth",
                  "11,22/06/2025,Okoth,Amina,F,13/06/2025", "12,23/06/2025,Wafula,Brian,M,14/06/2025",
                  "13,24/06/2025,Njeri,Cecilia,F,15/06/2025"};
    for (const Lines& column : more) {
      for (size_t i = 0; i < rows.size(); ++i) rows[i] += "," + column[i];
    }
    return absl::StrJoin(rows, "\n") + "\n";
  }
  static std::string With(const std::string& table, const std::string& from, const std::string& to) {
    return absl::StrReplaceAll(table, {{from, to}});
  }
  // A row that begins with ! is hidden, and a cell that begins with ~ is struck through.
  static Xlsx Book(const std::string& table, const Lines& merged = {}) {
    std::string rows;
    for (const std::string& line : Lines(absl::StrSplit(table, '\n', absl::SkipEmpty()))) {
      rows += line.starts_with('!') ? "<row hidden=\"1\">" : "<row>";
      for (const std::string& cell : Lines(absl::StrSplit(line.substr(line.starts_with('!')), ',')))
        rows += cell.starts_with('~') ? Xlsx::Struck(cell.substr(1)) : Xlsx::Inline(cell);
      rows += "</row>";
    }
    Xlsx book;
    book.AddSheet("Births", rows, "visible", merged);
    return book;
  }
};

TEST_F(WholeTable, TheTypeIsAQuestionUnlessTheTableProvesIt) {
  EXPECT_THAT(Propose(Births()), IsEmpty());
  EXPECT_FALSE(IsHeldBack());
  EXPECT_THAT(Propose(With(Births(), "5/06/2025\n", "5/06/1950\n") + "14,24/06/2025,Ali,Dan,M,16/06/1961\n"),
              ElementsAre("type=birth"));
  EXPECT_TRUE(IsHeldBack());
  const Lines died = {"Tapahtumapäivä", "20/06/2025", "21/06/2025", "22/06/2025"};
  EXPECT_THAT(Propose(Births({died})), ElementsAre("type=birth", "unused=none"));
  EXPECT_THAT(Propose(Births({died}), {{"unused", "event:Tapahtumapäivä"}}), ElementsAre("type=death"));
  EXPECT_THAT(Propose(Births({died}), {{"type", "death"}}), IsEmpty());
  EXPECT_THAT(Values("death_date"), ElementsAre("2025-06-20", "2025-06-21", "2025-06-22"));
  EXPECT_THAT(Propose(Births({died, {"Cause of death", "Fever", "Fever", "Sepsis"}})),
              Contains("type=death"));
}

TEST_F(WholeTable, AnUnusedColumnMayBeAStatus) {
  const std::string table = Births({{"Tila", "voimassa", "not valid", "luonnos"}});
  EXPECT_THAT(Propose(table), ElementsAre("unused=none"));
  EXPECT_TRUE(IsHeldBack());
  Answers answers = {{"unused", "status:Tila"}};
  EXPECT_THAT(Propose(table, answers),
              ElementsAre("status:Tila:voimassa=", "status:Tila:not valid=", "status:Tila:luonnos="));
  answers.insert({{"status:Tila:voimassa", "valid"},
                  {"status:Tila:not valid", "revoked"},
                  {"status:Tila:luonnos", "leave_out"}});
  EXPECT_THAT(Propose(With(table, "15/06/2025", "soon"), answers), IsEmpty());
  EXPECT_FALSE(IsHeldBack());
  EXPECT_THAT(Values("given_name"), ElementsAre("Amina"));
  EXPECT_EQ(std::pair(survey_.left_out, survey_.bad), std::pair(2UL, 0UL));
  Remember();
  Read(With(table, "luonnos", "uusi"), mapping_);
  EXPECT_THAT(Refusals(), ElementsAre("4 Tila unknown_value"));
  EXPECT_THAT(Propose(With(table, "luonnos", "uusi")), ElementsAre("status:Tila:uusi="));
}

TEST_F(WholeTable, KnownStatusesAreGuessedAndOldMappingsAreWarned) {
  const std::string table = Births({{"Statut", "", "Annulé", "Brouillon"}});
  EXPECT_THAT(Propose(table), ElementsAre("unused=status:Statut", "status:Statut:Annulé=revoked",
                                          "status:Statut:Brouillon=leave_out", "status:Statut:="));
  Read(table);
  EXPECT_THAT(Warnings(), ElementsAre("1 Statut status_not_read"));
  EXPECT_THAT(Propose(Births({{"Peruttu", "", "25/06/2025", ""}}),
                      {{"unused", "status:Peruttu"}, {"status:Peruttu:", "valid"}}),
              Contains("status:Peruttu:*="));
  EXPECT_THAT(Values("given_name"), ElementsAre("Amina", "Cecilia"));
}

TEST_F(WholeTable, AnAnswerCoversOnlyWhatWasAsked) {
  const Lines zone = {"Vyöhyke", "Qa", "Qb", "Qa"};
  const std::string later = Births({zone, {"Tila", "", "mitätöity", ""}});
  for (const std::string& first :
       {Births({zone}), Births({zone, {"Tila", "", "", ""}}), Births({zone, {"Tila", "kaksonen", "", ""}}),
        Births({zone, {"Tila", "-", "-", "-"}})}) {
    SCOPED_TRACE(first);
    remembered_.clear();
    EXPECT_THAT(Propose(first, {{"unused", "none"}}), IsEmpty());
    EXPECT_THAT(Warnings(), IsEmpty());
    EXPECT_THAT(mapping_, ::testing::Not(::testing::ContainsRegex("Qa|QA|kaksonen|KAKSONEN|Okoth")));
    Remember();
    EXPECT_THAT(Propose(first), IsEmpty());
    Read(later, mapping_);
    EXPECT_THAT(Warnings(), ElementsAre("1 Tila status_not_read"));
    EXPECT_THAT(Propose(later), Contains(StartsWith("unused=")));
    EXPECT_TRUE(IsHeldBack());
  }
  Read(Births({{"District", "Qa", "Qb", "Qa"}, {"Tila", "", "mitätöity", ""}}),
       kEarlierMapping + "[status]\n");
  EXPECT_THAT(Warnings(), ElementsAre("1 Tila status_not_read"));
}

TEST_F(WholeTable, OnlyAChangeThatMayBeAStatusIsNamed) {
  const std::string first = Births({{"Vyöhyke", "Qa", "Qb", "Qa"}});
  Propose(first, {{"unused", "none"}});
  Read(With(first, "Qb", "Qc"), mapping_);
  EXPECT_THAT(Warnings(), IsEmpty());
  Read(With(first, "Qb", "Qb (void)"), mapping_);
  EXPECT_THAT(Warnings(), ElementsAre("1 Vyöhyke status_not_read"));
  Read(Births({{"Muu", "", "", ""}}), mapping_);
  EXPECT_THAT(Warnings(), IsEmpty());
  Read(Book(With(first, "Qb", "Qb,poistettu")).File(), mapping_);
  EXPECT_THAT(Warnings(), ElementsAre("1 column 8 status_not_read"));
  Propose(Births({{"Peruttu", "", "", ""}}));
  Read(Births({{"Peruttu", "25/06/2025", "26/06/2025", "27/06/2025"}}), mapping_);
  EXPECT_THAT(Warnings(), ElementsAre("1 Peruttu status_not_read"));
}

TEST_F(WholeTable, ACancellationIsFoundAmongManyRemarks) {
  std::string table = Births({{"Huomautus", "", "", ""}});
  for (int i = 100; i < 1500; ++i)
    table += fmt::format("{},24/06/2025,Njeri,Cecilia,F,15/06/2025,{}\n", i,
                         i % 3 == 0 ? fmt::format("file {}", i) : "");
  const std::string mapping = kEarlierMapping + "[columns]\nHuomautus = ['*']\n";
  Read(table, mapping);
  EXPECT_THAT(survey_.questions, IsEmpty());
  Read(With(table, "file 1497", "annulled by the court"), mapping);
  EXPECT_TRUE(survey_.questions.contains("Huomautus"));
}

TEST_F(WholeTable, AColumnNeedsNoNameOfItsOwnToBeAStatus) {
  const std::string table = Births({{"", "", "storniert", ""}});
  // In a workbook, the note stands beside the table.
  for (const std::string& file : {table, Book(With(table, ",\n", "\n")).File()}) {
    EXPECT_THAT(Propose(file), Contains(StartsWith("unused=")));
    Propose(file, {{"unused", "status:column 7"}, {"status:column 7:", "valid"}});
    EXPECT_THAT(Values("given_name"), ElementsAre("Amina", "Cecilia"));
  }
  Propose(Births({{"Stand", "x", "x", "x"}, {"Stand", "gut", "weg", "gut"}}),
          {{"unused", "status:Stand (2)"}, {"status:Stand (2):gut", "valid"}});
  EXPECT_THAT(Values("given_name"), ElementsAre("Amina", "Cecilia"));
}

TEST_F(WholeTable, AStatusMayHaveNumbersInIt) {
  const std::string table =
      Births({{"Stand", "gut seit 1.7.2025", "weg seit 2.7.2025", "gut seit 13.7.2025"}});
  Propose(table, {{"type", "birth"}});
  EXPECT_TRUE(IsHeldBack());
  EXPECT_THAT(
      Propose(table,
              {{"type", "birth"}, {"unused", "status:Stand"}, {"status:Stand:gut seit #.#.#", "valid"}}),
      ElementsAre("status:Stand:weg seit #.#.#="));
  EXPECT_THAT(Values("given_name"), ElementsAre("Amina", "Cecilia"));
  Propose(Births({{"Stand", "*", "*", "*"}}), {{"unused", "status:Stand"}, {"status:Stand:\\*", "valid"}});
  Read(Births({{"Stand", "*", "weg", "*"}}), mapping_);
  EXPECT_THAT(Refusals(), ElementsAre("3 Stand unknown_value"));
}

TEST_F(WholeTable, NoStatusIsLostWithItsCellOrRow) {
  const std::string table = Births({{"Stand", "", "weg", ""}});
  const std::string mapping = kEarlierMapping + "[status.Stand]\n'' = 'valid'\nweg = 'revoked'\n";
  Read(Book(table, {"G3:G4"}).File(), mapping);
  EXPECT_TRUE(survey_.unreadable);
  EXPECT_THAT(Refusals(), ElementsAre("3 Stand merged_cells"));
  Read(With(table, "Brian,M", "Brian,Q"), mapping);
  EXPECT_THAT(Refusals(), ElementsAre("3 Sex bad_sex", "3  status_not_applied"));
  Read(With(table, "\n12,", "\n11,"), mapping);
  EXPECT_TRUE(survey_.unreadable);
  Read(With(With(Births(), "Brian", "Brian (cancelled)"), "\n13,", "\n13 VOID,"));
  EXPECT_THAT(Warnings(), ElementsAre("3 Given names marked_row", "4 Entry No. marked_row"));
}

TEST_F(WholeTable, WhatIsNotUnderstoodMayBeAboutADeath) {
  for (const Lines& dates :
       {Lines{"Zgon", "20 czerwca 2025", "21 czerwca 2025", "22 czerwca 2025"},
        Lines{"Zgon", "20-Jun-25", "21-Jun-25", "22-Jun-25"}, Lines{"Zgon", "45828", "45829", "45830"}})
    EXPECT_THAT(Propose(Births({dates})), ElementsAre("type=birth", "unused=none")) << dates[1];
  Propose(Births({{"死亡日期", "2025年6月20日", "2025년 6월 21일", "2025年6月22日"}}),
          {{"unused", "event:死亡日期"}});
  EXPECT_THAT(Values("death_date"), ElementsAre("2025-06-20", "2025-06-21", "2025-06-22"));
  for (const std::string title : {"Rejestr zgonów 2025\n\n", "Cancelled birth registrations\n\n"})
    EXPECT_THAT(Propose(title + Births()), ElementsAre("type=birth")) << title;
}

TEST_F(WholeTable, HeadingsMayRunTogether) {
  EXPECT_THAT(
      Propose(
          "acta,fecha_registro,nombres,segundoapellido,primerapellido,sexo,fechanacimiento,fechadefuncion\n"
          "101,18/03/2024,Ernesto,Salas,Quiroga,H,17/04/1940,15/03/2024\n"
          "102,19/03/2024,Josefina,Luna,Arriaga,M,21/06/1935,16/03/2024\n"),
      IsEmpty());
  EXPECT_THAT(Values("family_name"), ElementsAre("Quiroga Salas", "Arriaga Luna"));
  EXPECT_THAT(Values("given_name"), ElementsAre("Ernesto", "Josefina"));
  EXPECT_THAT(Values("birth_date"), ElementsAre("1940-04-17", "1935-06-21"));
  EXPECT_THAT(Values("death_date"), ElementsAre("2024-03-15", "2024-03-16"));
}

TEST_F(WholeTable, TheLinesOfADatabasesClientAreNamed) {
  Read(With(Births(), "\n11,", "\n---------,-----,---,---,-,----\n11,") + "\n(3 rows affected)\n");
  EXPECT_EQ(survey_.good, 3U);
  EXPECT_THAT(Warnings(), ElementsAre("2  describing_row"));
  EXPECT_THAT(Refusals(), ElementsAre("7  sum_row"));
}

TEST_F(WholeTable, DatesThatWereAllConvertedShowBesideAnotherColumn) {
  const std::string table = absl::StrReplaceAll(
      Births(), {{"13/06/2025", "2025-02-01"}, {"14/06/2025", "2025-03-02"}, {"15/06/2025", "2025-04-03"}});
  Propose(table);
  EXPECT_EQ(survey_.good, 3U);
  EXPECT_THAT(Warnings(), ElementsAre("1 Date of birth dates_partly_converted"));
  Propose(With(table, "2025-04-03", "2025-04-13"));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(WholeTable, AColumnOfWholeNamesDrawsNoAdvice) {
  const std::string whole =
      absl::StrReplaceAll(Births(), {{"Okoth,", "Amina Okoth,"}, {"Wafula,", "Brian Wafula,"}});
  Read(whole, With(kEarlierMapping, "given_name = { column = \"Given names\" }\n", ""));
  EXPECT_THAT(Warnings(), IsEmpty());
  Read(absl::StrReplaceAll(whole, {{",Amina,", ",,"}, {",Brian,", ",,"}}));
  EXPECT_THAT(Warnings(), ElementsAre("1 Surname whole_name"));
}

TEST_F(WholeTable, AWordForBothNamesOfAParentIsAskedAbout) {
  EXPECT_THAT(Propose(Births({{"Father's surname", "不详", "Ali", "不详"},
                              {"Father's given names", "不详", "Omar", "不详"}})),
              ElementsAre("none:Father's surname:不详=no", "none:Father's given names:不详=no"));
}

TEST_F(WholeTable, ASheetThatIsNotReadIsReported) {
  Xlsx book = Book(Births());
  book.AddSheet("More", "<row>" + Xlsx::Inline("14") + "</row><row>" + Xlsx::Inline("15") + "</row>");
  Read(book.File());
  EXPECT_THAT(Warnings(), ElementsAre("1 More other_sheet"));
  Read(book.File(), "sheet = 'Births'" + kEarlierMapping);
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(WholeTable, AHeadingBelongsToEachColumnBelowIt) {
  const std::string below = Births({{"Nationality", "UGA", "KEN", "TZA"},
                                    {"National ID", "4101", "4102", "4103"},
                                    {"Place of birth", "Voi", "Voi", "Voi"}});
  EXPECT_THAT(Propose(Book(",,,,,,Mother,,\n" + below, {"G1:H1"}).File()), IsEmpty());
  EXPECT_THAT(Values("mother_personal_number"), ElementsAre("4101", "4102", "4103"));
  EXPECT_THAT(Values("nationality"), ElementsAre("", "", ""));
  EXPECT_THAT(Values("birth_place"), ElementsAre("Voi", "Voi", "Voi"));
  EXPECT_THAT(Propose(",,,,,,Äiti,,\n" + below), ElementsAre("heading:Äiti=other", "unused=none"));
  EXPECT_THAT(Values("personal_number"), ElementsAre("", "", ""));
  Propose(",,,,,,Äiti,,\n" + below, {{"heading:Äiti", "mother"}});
  EXPECT_THAT(Values("mother_nationality"), ElementsAre("UGA", "KEN", "TZA"));
  Read(",,,,,,Père,,\n" + below, kEarlierMapping + "nationality = { column = \"Nationality\" }\n");
  EXPECT_THAT(Warnings(), ElementsAre("2 Nationality other_persons_column"));
  Propose(Book(",,,,,,Mother,,\n,\n" + below, {"G1:H2"}).File());
  EXPECT_THAT(Values("mother_nationality"), ElementsAre("UGA", "KEN", "TZA"));
  Propose(
      "Mother,,,,,,\nNationality,Registration number,Registered on,Surname,Given names,Sex,Date of "
      "birth\nUGA,11,22/06/2025,Okoth,Amina,F,13/06/2025\n");
  EXPECT_THAT(Values("mother_nationality"), ElementsAre("UGA"));
  EXPECT_THAT(Values("family_name"), ElementsAre("Okoth"));
  // The other names are merged over both rows.
  Propose(
      "Entry No.,Registered on,Surname,Given names,Sex,Date of birth,Mother,,Place of "
      "birth\n,,,,,,Nationality,National ID,\n" +
      below.substr(below.find('\n') + 1));
  EXPECT_THAT(Values("mother_nationality"), ElementsAre("UGA", "KEN", "TZA"));
  EXPECT_THAT(Propose("Register of births,,,,,,,,\n" + below), IsEmpty());
  EXPECT_THAT(Values("nationality"), ElementsAre("UGA", "KEN", "TZA"));
}

TEST_F(WholeTable, HiddenStruckAndMergedRowsAreReported) {
  Read(Book(With(With(Births(), "\n12", "\n!12"), "Njeri", "~Njeri")).File());
  EXPECT_THAT(Warnings(), ElementsAre("3  hidden_row", "4  struck_row"));
  auto parts = Book(Births()).Parts();
  parts["xl/styles.xml"] =
      R"(<s><fonts><font><strike val="0"/></font><font><strike/></font></fonts><cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs></s>)";
  parts["xl/worksheets/sheet1.xml"] =
      With(parts["xl/worksheets/sheet1.xml"], "><is><t>Brian", " s=\"1\"><is><t>Brian");
  Read(Zipped(parts));
  EXPECT_THAT(Warnings(), ElementsAre("3  struck_row"));
  Propose(Book(Births({{"Place of birth", "Voi", "", ""}}), {"G2:G4"}).File());
  EXPECT_THAT(Warnings(), ElementsAre("3 Place of birth merged_cells", "4 Place of birth merged_cells"));
}

TEST_F(WholeTable, PartsOfAWorkbookMayHaveBackslashes) {
  std::map<std::string, std::string> parts;
  for (const auto& [name, text] : Book(Births()).Parts()) parts[With(name, "/", "\\")] = text;
  Read(Zipped(parts));
  EXPECT_EQ(survey_.good, 3U);
}

TEST_F(WholeTable, ACutLastValueIsToldFromAMissingLineEnd) {
  const auto without_last = [&](const Lines& column, size_t bytes) {
    const std::string table = Births({column});
    Read(table.substr(0, table.size() - bytes));
    return Warnings();
  };
  EXPECT_THAT(without_last({"Issued", "2025-06-25", "2025-06-25", "2025-06-26"}, 1), IsEmpty());
  EXPECT_THAT(without_last({"Issued", "2025-06-25", "2025-06-25", "2025-06-26"}, 2),
              ElementsAre("4  cut_line"));
  EXPECT_THAT(without_last({"Place", "Kisumu", "Mombasa", "Voi"}, 1), IsEmpty());
  EXPECT_THAT(without_last({"Place", "Voi", "Mombasa", "Mombasa"}, 3), ElementsAre("4  cut_line"));
}

TEST_F(WholeTable, PersonalNumbersThatAreNoneAreAskedAbout) {
  EXPECT_THAT(Propose(Births({{"National ID", "0", "0", "4103"}})), ElementsAre("none:National ID:0=yes"));
  EXPECT_THAT(Values("personal_number"), ElementsAre("", "", "4103"));
  EXPECT_THAT(Propose(Births({{"National ID", "4101", "4102", "4101"}})),
              ElementsAre("none:National ID:4101=no"));
  EXPECT_THAT(Warnings(), ElementsAre("4 National ID shared_number"));
  Propose(Births({{"Mother's name", "Eva", "Eva", "Ida"}, {"Mother's ID No.", "77", "77", "77"}}));
  EXPECT_THAT(Warnings(), ElementsAre("4 Mother's ID No. shared_number"));
  Propose(Births({{"National ID", "3201014102250010", "3201014102250020", "3201014102250030"}}));
  EXPECT_THAT(Warnings(), ElementsAre("1 National ID digits_lost"));
}

TEST_F(WholeTable, DittoMarksAreReported) {
  for (const char* const mark : {"-do-", "Ditto", "〃", "\"\"\"\"", "-//-", "jw."}) {
    Propose(Births({{"Place of birth", "Voi", mark, "home"}}));
    EXPECT_THAT(Warnings(), ElementsAre("3 Place of birth ditto_mark")) << mark;
  }
  Read(With(Births(), "Wafula", "Do"));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(WholeTable, MidnightsInUtcAreAskedAbout) {
  const std::string table =
      "Entry No.,Registered on,Surname,Sex,Date of birth\n1,2025-04-02,Virtanen,F,2025-02-28T22:00:00Z\n"
      "2,2025-04-02,Laine,M,2025-03-31 21:00:00+00\n";
  EXPECT_THAT(Propose(table), ElementsAre("zone:Date of birth=+03:00"));
  EXPECT_THAT(Values("birth_date"), ElementsAre("2025-03-01", "2025-04-01"));
  Read(table, With(mapping_, ", utc_offset = \"+03:00\"", ""));
  EXPECT_THAT(Warnings(), ElementsAre("1 Date of birth shifted_midnight"));
  EXPECT_THAT(Propose(table, {{"zone:Date of birth", "+00:00"}}), IsEmpty());
  EXPECT_THAT(Values("birth_date"), ElementsAre("2025-02-28", "2025-03-31"));
  EXPECT_THAT(Propose(With(table, "T22:00", "T08:12")), IsEmpty());
}

TEST_F(WholeTable, ANameColumnThatIsAlwaysEmptyIsReported) {
  Read(absl::StrReplaceAll(Births(), {{"Okoth", ""}, {"Wafula", "-"}, {"Njeri", ""}}));
  EXPECT_THAT(Warnings(), ElementsAre("1 Surname empty_column"));
  Propose(Births({{"Surname", "Oti", "Wala", "Neri"}}));
  EXPECT_THAT(Warnings(), ElementsAre("1 family_name empty_column"));
}

TEST_F(WholeTable, NamesInTwoScriptsAreNeverJoined) {
  for (const std::string& table : {Births({{"Family name", "Окот", "Вафула", "Ньери"}}),
                                   Births({{"Surname", "Окот", "Вафула", "Ньери"}}),
                                   absl::StrReplaceAll(Births({{"Family name", "Okoth", "Wafula", "Njeri"}}),
                                                       {{"Okoth,", "Окот,"}, {"Wafula,", "Вафула,"}})}) {
    Propose(table);
    EXPECT_EQ(Values("family_name").at(0), "Окот");
    EXPECT_EQ(Values("family_name_latin").at(0), "OKOTH");
  }
}

TEST_F(WholeTable, NumbersMayHaveLettersOfAnyScript) {
  EXPECT_THAT(Propose(absl::StrReplaceAll(Births(),
                                          {{"\n11", "\nII-юд 11"}, {"\n12", "\nĐK/12"}, {"\n13", "\nก ๑๓"}})),
              IsEmpty());
  EXPECT_THAT(Values("registration_number"), ElementsAre("IIIUD11", "DK12", "U0E0113"));
  EXPECT_EQ(survey_.examples.at(0).number, "II-ЮД-11");
  EXPECT_NE(*identity::RegisterNumberInParts("Э-1"), *identity::RegisterNumberInParts("Е-1"));
  EXPECT_EQ(*identity::RegisterNumber("АВ 1"), "AB1");
  EXPECT_TRUE(identity::RegisterNumber("ทร.๑/๒๕๖๗-กรุงเทพมหานคร")->find("12567") != Bytes::npos);
  EXPECT_FALSE(identity::RegisterNumber("нет").ok());
}

TEST_F(WholeTable, RandomTraitsGiveTheRightRecordsOrAreNamed) {
  for (uint64_t seed = 0; seed < 150; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937_64 random(seed);
    const auto one_in = [&](uint64_t count) { return random() % count == 0; };
    const auto word = [&] {
      std::string text = "Qz";
      for (int i = 0; i < 4; ++i) text += static_cast<char>('a' + random() % 26);
      return text;
    };
    const size_t rows = 3 + random() % 8, odd = random() % rows;
    const bool is_book = one_in(2), has_heading = one_in(2), has_status = one_in(2),
               hides = is_book && one_in(2);
    const std::string heading = one_in(2) ? "Mother" : word(), status = one_in(3) ? "Status" : word(),
                      good = word(), bad = word();
    const std::string born = one_in(4) ? word() : "Date of birth";
    std::string table = has_heading ? fmt::format(",,,,,{},{}\n", heading, has_status ? "," : "") : "";
    table += fmt::format("Entry No.,Registered on,Surname,Sex,{},Nationality,National ID{}\n", born,
                         has_status ? "," + status : "");
    Lines names, numbers;
    for (size_t i = 0; i < rows; ++i) {
      const std::string name = word(), number = std::to_string(4100 + i);
      table += fmt::format("{}{},2025-06-{},{},{},2025-05-{},KEN,{}{}\n", hides && i == odd ? "!" : "",
                           100 + i, 15 + i, name, i % 2 ? "F" : "M", 15 + i, number,
                           has_status ? "," + (i == odd ? bad : good) : "");
      if (has_status && i == odd) continue;
      names.push_back(name);
      numbers.push_back(number);
    }
    if (is_book) table = Book(table, has_heading ? Lines{"F1:G1"} : Lines()).File();

    const Lines asked = Propose(table);
    Answers answers = {{"type", "birth"}};
    if (has_heading && heading != "Mother") {
      EXPECT_THAT(asked, Contains(StartsWith("heading:" + heading)));
      answers["heading:" + heading] = "mother";
    }
    if (born != "Date of birth") {
      EXPECT_THAT(asked, Contains("type=birth"));
    }
    if (has_status) {
      EXPECT_THAT(mapping_, ::testing::ContainsRegex("date of the event: [A-Za-z, ]*" + status));
      EXPECT_TRUE(IsHeldBack());
      answers.insert({{"unused", "status:" + status},
                      {fmt::format("status:{}:{}", status, good), "valid"},
                      {fmt::format("status:{}:{}", status, bad), "revoked"}});
    }
    EXPECT_THAT(Propose(table, answers), IsEmpty());
    EXPECT_EQ(Values("family_name"), names);
    EXPECT_EQ(Values(has_heading ? "mother_personal_number" : "personal_number"), numbers);
    EXPECT_EQ(Values(has_heading ? "personal_number" : "mother_personal_number"), Lines(names.size()));
    EXPECT_EQ(Warnings(), hides ? Lines{fmt::format("{}  hidden_row", odd + 2 + has_heading)} : Lines());
  }
}

}  // namespace
}  // namespace symbolon::office
