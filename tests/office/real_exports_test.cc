// Traits of real registries' exports. Each is read rightly, asked about, or refused with its cause.

#include <absl/strings/str_replace.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "identity/canonical/mrz.h"
#include "tests/identity/encoded.h"
#include "tests/office/import/xlsx.h"
#include "tests/office/real_export.h"

namespace symbolon::office {
namespace {

using identity::Encoded;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const std::string kBirthHeader = "Entry No.,Registered on,Surname,Given names,Sex,Date of birth\n";
// A table in which one column has these cells.
std::string BirthsWith(size_t column, const Lines& cells) {
  std::string text = kBirthHeader;
  for (size_t i = 0; i < cells.size(); ++i) {
    Lines row = {
        std::to_string(i + 1), "2025-06-17", "Moyo", "Kim " + std::string(1, static_cast<char>('A' + i)), "F",
        "2015-05-19"};
    row[column] = cells[i];
    text += fmt::format("{}\n", fmt::join(row, ","));
  }
  return text;
}
constexpr size_t kNumberColumn = 0, kSurnameColumn = 2, kSexColumn = 4, kBornColumn = 5;

TEST_F(RealExport, LettersAndDigitsForSexesAreAskedAbout) {
  EXPECT_THAT(Propose(BirthsWith(kSexColumn, {"V", "M", "V"})), ElementsAre("sex:M=M", "sex:V=F"));
  EXPECT_THAT(Values("sex"), ElementsAre("F", "M", "F"));
  EXPECT_THAT(mapping_, HasSubstr("please check: Which sex is \"M\""));
  EXPECT_THAT(Propose(BirthsWith(kSexColumn, {"V", "M"}), {{"sex:V", "M"}, {"sex:M", "F"}}), IsEmpty());
  EXPECT_THAT(Values("sex"), ElementsAre("M", "F"));
  EXPECT_THAT(Propose(BirthsWith(kSexColumn, {"0", "1", "0"})), ElementsAre("sex:0=F", "sex:1=M"));
  EXPECT_THAT(Values("sex"), ElementsAre("F", "M", "F"));
  EXPECT_THAT(Propose(BirthsWith(kSexColumn, {"2", "1", "9"})), ElementsAre("sex:1=M", "sex:2=F", "sex:9=X"));
  EXPECT_THAT(Propose(BirthsWith(kSexColumn, {"m", "F", "X", "Girl"})), IsEmpty());
}

TEST_F(RealExport, ASpanishTableShowsWhatVAndMMean) {
  const std::string header = "Acta,Fecha de registro,Apellidos,Nombres,Sexo,Fecha de nacimiento\n";
  const std::string woman = "2,2025-06-17,Paz,Eva,M,2025-06-01\n";
  EXPECT_THAT(Propose(header + "1,2025-06-17,Paz,Luis,V,2025-06-01\n" + woman), IsEmpty());
  EXPECT_THAT(Values("sex"), ElementsAre("M", "F"));
  EXPECT_THAT(Propose(header + woman), ElementsAre("sex:M=M"));  // mujer, or masculino
}

TEST_F(RealExport, ACodePageIsAskedForOnce) {
  const auto births = [](const Lines& names) { return BirthsWith(kSurnameColumn, names); };
  const std::string table = Encoded(births({"Mădălina", "Dvořák"}), "windows-1250");
  ASSERT_TRUE(files::WriteFileAtomically(file_, table).ok());
  EXPECT_EQ(ReasonOf(ProposeForFile(file_, {}).status()), "bad_encoding");
  Propose(table, {{"encoding", "windows-1250"}, {"type", "birth"}});
  Remember();
  // None of these shows the code page, and none makes the office forget it.
  for (const std::string& other : {births({"Moyo"}), "\uFEFF" + births({"Černý"}), table}) {
    EXPECT_THAT(Propose(other), IsEmpty());
    Remember();
  }
  EXPECT_THAT(Values("family_name"), ElementsAre("Mădălina", "Dvořák"));
  Propose(births({"Černý"}));
  EXPECT_THAT(Values("family_name"), ElementsAre("Černý"));
}

TEST_F(RealExport, OnlyItsSourceOrItsHeadingsGiveAFileARememberedEncoding) {
  const auto births = [](const std::string& heading, const char* name, const char* encoding) {
    return Encoded(absl::StrReplaceAll(BirthsWith(kSurnameColumn, {name}), {{"Surname", heading}}), encoding);
  };
  const auto encoding_of = [&](const std::string& table, const std::string& source = "") {
    EXPECT_TRUE(files::WriteFileAtomically(file_, table).ok());
    const absl::StatusOr<Proposal> proposal = ProposeForFile(
        file_, {.record_type = "", .country = "", .find_provinces = {}, .source = source}, remembered_);
    return proposal.ok() ? proposal->table.settings.encoding : ReasonOf(proposal.status());
  };
  Propose(births("Surname", "Černý", "windows-1250"), {{"encoding", "windows-1250"}, {"type", "birth"}});
  Remember();
  Propose(births("Фамилия", "Орлова", "koi8-r"), {{"encoding", "koi8-r"}, {"type", "birth"}});
  Remember();
  EXPECT_EQ(encoding_of(births("Surname", "Dvořák", "windows-1250")), "windows-1250");
  EXPECT_EQ(encoding_of(births("Фамилия", "Белова", "koi8-r")), "koi8-r");
  EXPECT_EQ(encoding_of(births("Фамилия", "Белова", "windows-1251")), "bad_encoding");
  EXPECT_EQ(encoding_of(births("Surname,Remarks", "Muñoz,", "windows-1252")), "bad_encoding");
  EXPECT_EQ(encoding_of(births("Last name", "Белова", "koi8-r"), ParseMapping(mapping_, "m.toml")->source),
            "koi8-r");
}

TEST_F(RealExport, AFileInAnotherEncodingThanTheMappingsIsRefusedWithTheCause) {
  const std::string table = BirthsWith(kSurnameColumn, {"Köhler"});
  std::string late = kBirthHeader;
  for (int i = 1; i < 9000; ++i) late += fmt::format("{},17/06/2025,Moyo,Eva,F,19/05/2025\n", i);
  late += "9000,17/06/2025,Köhler,Eva,F,19/05/2025\n";
  const std::tuple<std::string, const char*, const char*> files[] = {
      {table, "windows-1252", "is UTF-8, and not windows-1252"},
      {late, "windows-1252", "is UTF-8, and not windows-1252"},
      {BirthsWith(kSurnameColumn, {"Бондаренко", "Mu\xF1oz"}), "windows-1251",
       "is UTF-8, and not windows-1251"},
      {table, "utf-16le", "cannot be utf-16le"},
      {Encoded(table, "utf-16be"), "utf-8", "UTF-16 without a byte order mark"},
      {"\uFEFF" + Encoded(table, "windows-1252"), "windows-1252", "that the file's byte order mark names"},
      {"A\xF1o," + table, "utf-8", "This line is not utf-8"},
      {Encoded(table, "windows-1252"), "utf-8", "This line is not utf-8"}};
  for (const auto& [file, encoding, cause] : files) {
    Read(file, absl::StrReplaceAll(kEarlierMapping, {{"utf-8", encoding}}));
    EXPECT_TRUE(survey_.unreadable) << cause;
    EXPECT_EQ(survey_.sums.at(0).reason, "bad_encoding");
    EXPECT_THAT(survey_.sums.at(0).sentence, HasSubstr(cause));
  }
}

TEST_F(RealExport, AnAnswerIsRememberedButAGuessIsNot) {
  const std::string table =
      Encoded(BirthsWith(kSexColumn, {"V", "M"}) + "3,2025-06-17,Dvořák,Jan,M,2015-05-19\n", "windows-1250");
  ASSERT_THAT(Propose(table, {{"encoding", "windows-1250"}}), ElementsAre("sex:M=M", "sex:V=F"));
  Remember();
  // An older release may have guessed the encoding of a mapping with open questions.
  EXPECT_THAT(Propose(table), ElementsAre("encoding=windows-1250", "sex:M=M", "sex:V=F"));
  EXPECT_THAT(remembered_.at(0).text, Not(HasSubstr("Dvo")));

  Propose(table, {{"encoding", "windows-1250"}, {"sex:V", "M"}, {"sex:M", "F"}, {"type", "birth"}});
  Remember();
  EXPECT_THAT(Propose(absl::StrReplaceAll(table, {{"Surname", "SURNAME"}})), IsEmpty());
  EXPECT_THAT(Values("sex"), ElementsAre("M", "F", "F"));
  // Beside F, M is no woman.
  Propose(BirthsWith(kSexColumn, {"F", "M"}));
  EXPECT_THAT(Values("sex"), ElementsAre("F", "M"));
}

TEST_F(RealExport, DamagedLettersAreWarnedOf) {
  Propose(BirthsWith(kSurnameColumn, {"Moyo", "Tr?n", "K\uFFFDhler", "MuÃ±oz", "GarcÃ\u00ADa", "????",
                                      "Dvoøák", "Ren&eacute;e", "NU#EZ", "Ayþe"}));
  EXPECT_THAT(Warnings(), ::testing::SizeIs(9));
  EXPECT_THAT(Warnings(), ::testing::Each(::testing::EndsWith("Surname damaged_letters")));
  Read(BirthsWith(kSurnameColumn, {"Nguyễn", "N’Diaye", "McDonald", "Ó hÓgáin-Müller", "Conceição", "ใจดี",
                                   "রহমান", "عبد الرحمن", "山田 はな", "ÂNGELO"}));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(RealExport, NullMayBeAName) {
  const std::string table = BirthsWith(kSurnameColumn, {"Moyo", "Null", "Zulu"});
  EXPECT_THAT(Propose(table), ElementsAre("none:Surname:Null=no"));
  EXPECT_THAT(Values("family_name_latin"), ElementsAre("MOYO", "NULL", "ZULU"));
  EXPECT_THAT(Propose(table, {{"none:Surname:Null", "yes"}}), IsEmpty());
  EXPECT_THAT(Warnings(), ElementsAre("3 Surname no_family_name"));
}

TEST_F(RealExport, NoGuessMakesAGivenNameTheOnlyName) {
  Propose(BirthsWith(kSurnameColumn, {"Moyo", "NULL", "details not available"}));
  EXPECT_THAT(Warnings(), ElementsAre("3 Surname looks_like_none", "4 Surname looks_like_none"));
}

TEST_F(RealExport, DatabasesHaveTheirOwnWordsForNone) {
  const std::string table =
      "Entry No.,Registered on,Surname,First name,Middle name,Sex,Date of birth,Father's surname\n"
      "1,2025-06-17,Moyo,Tom,Lee,M,2025-06-01,Moyo\n2,2025-06-17,Zulu,Eva,\\N,F,2025-06-02,\\N\n"
      "3,2025-06-17,Dube,Ida,NA,F,NA,NA\n";
  EXPECT_THAT(Propose(table),
              ElementsAre("join:given_name=all", "none:Middle name:NA=yes", "none:Father's surname:NA=yes"));
  EXPECT_THAT(Values("given_name_latin"), ElementsAre("TOM<LEE", "EVA", "IDA"));
  EXPECT_THAT(Values("parents_known"), ElementsAre("father", "none", "none"));
  EXPECT_THAT(Propose(table, {{"join:given_name", "First name"}, {"none:Father's surname:NA", "no"}}),
              IsEmpty());
  EXPECT_THAT(Values("given_name"), ElementsAre("Tom", "Eva", "Ida"));
  EXPECT_THAT(Values("father_family_name"), ElementsAre("Moyo", "", "NA"));
  Read(BirthsWith(kSurnameColumn, {"\\N", "Na"}));
  EXPECT_THAT(Warnings(), ElementsAre("2 Surname looks_like_none"));
}

TEST_F(RealExport, TitlesSumsAndEmptyRowsDoNotChangeAProposal) {
  const std::string table =
      "เลขทะเบียนเกิด,วันที่จดทะเบียน,ชื่อ,ชื่อสกุล,first_name_en,surname_en,เพศ,วันเกิด\n"
      "7,25/03/2566,สุดา,ศรีสุข,Suda,Srisuk,หญิง,21/03/2566\n8,26/03/2566,วิชัย,ทองดี,Wichai,Thongdee,ชาย,22/03/"
      "2566\n";
  EXPECT_THAT(Propose(table), IsEmpty());
  const std::string plain = mapping_;
  for (const std::string& other :
       {table + ",,,,,,,\n,,,,,,,\n", "ทะเบียนเกิด,,,,,,,\n,,,,,,,\n" + table, table + "รวม,2,,,,,,\n",
        table + "15,,,,,,,\nPrinted by the night shift\n"}) {
    Propose(other);
    EXPECT_EQ(mapping_, plain) << other;
    EXPECT_THAT(Values("given_name"), ElementsAre("สุดา", "วิชัย"));
    EXPECT_THAT(Values("given_name_latin"), ElementsAre("SUDA", "WICHAI"));
  }
}

TEST_F(RealExport, ADayDoesNotBecomeTheMissingMonth) {
  const std::string table =
      "Entry No.,Registered on,Surname,Given names,Sex,Birth day,Birth month,Birth year\n"
      "1,17/06/2025,Moyo,Eva,F,9,4,2025\n2,17/06/2025,Zulu,Tom,M,7,,1968\n3,17/06/2025,Dube,Ida,F,,7,1968\n";
  Read(table, absl::StrReplaceAll(kEarlierMapping,
                                  {{R"(column = "Date of birth")",
                                    R"(columns = ["Birth day", "Birth month", "Birth year"], join = "/")"}}));
  EXPECT_THAT(Refusals(), ElementsAre("3 Birth day+Birth month+Birth year day_without_month"));
  EXPECT_THAT(Values("birth_date"), ElementsAre("2025-04-09", "1968-07-XX"));
  EXPECT_THAT(Propose(table), IsEmpty());
  EXPECT_THAT(Values("birth_date"), ElementsAre("2025-04-09", "1968-07-XX"));
}

TEST_F(RealExport, StandInDatesAreAbsentOnceTheClerkSaysSo) {
  const std::string table = BirthsWith(kBornColumn, {"19/05/2025", "01/01/1900", "1/1/1900", "30/12/1899"});
  EXPECT_THAT(Propose(table),
              ElementsAre("none:Date of birth:01/01/1900=no", "none:Date of birth:30/12/1899=no"));
  EXPECT_THAT(Warnings(), ElementsAre("3 Date of birth stand_in_date", "4 Date of birth stand_in_date",
                                      "5 Date of birth stand_in_date"));
  Propose(table, {{"none:Date of birth:01/01/1900", "yes"}, {"none:Date of birth:30/12/1899", "yes"}});
  EXPECT_THAT(Values("birth_date"), ElementsAre("2025-05-19", "", "", ""));
}

TEST_F(RealExport, CommonSpellingsOfDatesNeedNoQuestion) {
  const std::pair<Lines, Lines> cases[] = {
      {{"20250409", "19510000", "19470800"}, {"2025-04-09", "1951-XX-XX", "1947-08-XX"}},
      {{"2025-04-09 00:00:00", "2025-04-10T23:15:02.500Z"}, {"2025-04-09", "2025-04-10"}},
      {{"19/04/2025", "00/00/1991", "00/08/1989", "00/00/1977"},
       {"2025-04-19", "1991-XX-XX", "1989-08-XX", "1977-XX-XX"}},
      {{"9 avril 2025", "1er mai 2025"}, {"2025-04-09", "2025-05-01"}},
      {{"1403/06/31", "1402/10/22"}, {"2024-09-21", "2024-01-12"}}};
  for (const auto& [cells, dates] : cases) {
    EXPECT_THAT(Propose(BirthsWith(kBornColumn, cells)), IsEmpty()) << cells[0];
    EXPECT_EQ(Values("birth_date"), dates);
  }
}

TEST_F(RealExport, OrderCalendarAndDayNumbersAreAskedAbout) {
  const auto asked = [&](const Lines& cells, const char* country = "") {
    return fmt::format("{}", fmt::join(Propose(BirthsWith(kBornColumn, cells), {}, country), " "));
  };
  EXPECT_EQ(asked({"45756", "45757"}), "date:Date of birth=DAYS1900");
  EXPECT_THAT(Values("birth_date"), ElementsAre("2025-04-09", "2025-04-10"));
  EXPECT_EQ(asked({"03/04/2025", "05/04/2025"}), "date:Date of birth=DD/MM/YYYY");
  EXPECT_EQ(asked({"13/04/2025", "04/14/2025", "05/04/2025"}), "date:Date of birth=DD/MM/YYYY");
  EXPECT_EQ(asked({"1402/10/22"}), "date:Date of birth=YYYY-MM-DD solar_hijri");  // or the lunar one
  EXPECT_THAT(asked({"13/05/2016"}, "ETH"), HasSubstr("date:Date of birth=DD/MM/YYYY"));
  EXPECT_EQ(asked({"23/05/2016", "04/13/2015"}), "date:Date of birth=DD/MM/YYYY ethiopian");
  EXPECT_THAT(Values("birth_date"), ElementsAre("2024-02-01", "2023-09-09"));
}

TEST_F(RealExport, AColumnOfPlaceholdersBesideAThirtiethOfFebruaryIsNoDate) {
  EXPECT_THAT(Propose(absl::StrReplaceAll(kBirthHeader, {{"\n", ",Remark\n"}}) +
                      "1,20/09/2016,Bekele,Hana,F,13/06/2008,-\n2,20/09/2016,Alemu,Abel,M,30/02/2006,-\n"),
              ElementsAre("date:Date of birth=DD/MM/YYYY", "date:Registered on=DD/MM/YYYY"));
}

TEST_F(RealExport, ARegisterHasOneCalendarAndItsHeaderMayNameTheOrder) {
  const std::string rows = "1,20/09/2016,Bekele,Hana,F,13/06/2008\n";
  const Lines both = {"date:Date of birth=DD/MM/YYYY ethiopian", "date:Registered on=DD/MM/YYYY ethiopian"};
  EXPECT_EQ(Propose(kBirthHeader + rows + "2,20/09/2016,Alemu,Abel,M,05/13/2006\n"), both);
  EXPECT_THAT(Propose(kBirthHeader + rows + "2,20/09/2016,Alemu,Abel,M,30/02/2006\n"),
              ElementsAre("date:Date of birth=DD/MM/YYYY", "date:Registered on=DD/MM/YYYY"));
  EXPECT_EQ(Propose("Births of 2016 E.C.\n" + kBirthHeader + rows), both);
  EXPECT_THAT(Values("registration_date"), ElementsAre("2024-05-28"));
  Propose(absl::StrReplaceAll(kBirthHeader, {{"birth", "birth (MM/DD/YYYY)"}}) +
          "1,25/06/2024,Moyo,Eva,F,02/03/2024\n");
  EXPECT_THAT(Values("birth_date"), ElementsAre("2024-02-03"));
}

TEST_F(RealExport, AHeaderMayHaveTwoRowsAndRemarksBelowIt) {
  EXPECT_THAT(
      Propose(
          "Entry No.,Registered on,Child,,,,Mother,\n,,Surname,Given names,Sex,Date of birth,Surname,Given "
          "names\n"
          "1,2,3,4,5,6,7,8\n4,17/06/2025,Moyo,Eva,F,19/05/2025,Dube,Ida\n2,17/06/2025,Zulu,Tom,M,20/05/"
          "2025,not recorded,\n"
          "3,17/06/2025,Zulu,Tim,M,21/05/2025,,\nPrepared by:,the night shift,,,Date:,06/30/2025,,\n\x1A"),
      IsEmpty());
  EXPECT_THAT(Values("family_name"), ElementsAre("Moyo", "Zulu", "Zulu"));
  EXPECT_THAT(Values("mother_family_name"), ElementsAre("Dube", "", ""));
}

TEST_F(RealExport, APartOfTheNumberOrAYearInADateCellIsMissed) {
  Read("Year," + kBirthHeader +
           "2025,1,17/06/2025,Moyo,Eva,F,09/06/1905\n,2,17/06/2025,Zulu,Tom,M,19/05/2025\n",
       absl::StrReplaceAll(kEarlierMapping,
                           {{R"(column = "Entry No.")", R"(columns = ["Year", "Entry No."])"}}));
  EXPECT_THAT(Warnings(), ElementsAre("2 Date of birth year_as_day", "3 Year+Entry No. incomplete_number"));
}

TEST_F(RealExport, AnEarlierMappingFitsAnotherSeparatorLetterCaseEncodingAndFileType) {
  const std::string table = kBirthHeader + "0007,17/06/2025,Köhler,Renée,F,09/04/2025\n";
  const auto with = [&](const char* delimiter) { return absl::StrReplaceAll(table, {{",", delimiter}}); };
  Xlsx book;
  book.AddSheet("Births",
                book.Texts({"ENTRY NO.", "registered on", "Surname", "Given_names", "Sex", "Date of birth"}) +
                    Xlsx::Row({book.Number("7", "0000"), book.Number("45825", "14"), book.Shared("Köhler"),
                               book.Shared("Renée"), book.Shared("F"), book.Number("45756", "14")}));
  const std::vector<const char*> any = {"utf-8", "windows-1252", "utf-16le"};
  const std::pair<std::string, std::vector<const char*>> others[] = {
      {"sep=;\n" + with(";"), {"utf-8"}},
      {with(";"), {"utf-8"}},
      {Encoded(with("|"), "windows-1252"), {"windows-1252"}},
      {Encoded(table, "utf-16be"), {"utf-16be"}},
      {"\uFEFF" + table, any},
      {Encoded("\uFEFF" + with("\t"), "utf-16le"), any},
      {book.File(), any}};
  for (const auto& [other, encodings] : others) {
    for (const char* const encoding : encodings) {
      Read(other, absl::StrReplaceAll(kEarlierMapping, {{"utf-8", encoding}}));
      ASSERT_THAT(Values("registration_number"), ElementsAre("0007")) << encoding << other;
      EXPECT_THAT(Values("family_name"), ElementsAre("Köhler"));
      EXPECT_THAT(Values("birth_date"), ElementsAre("2025-04-09"));
    }
  }
}

TEST_F(RealExport, TheMappingOfAWorkbookFitsItsCsvIfThatShowsTheOrderOfDayAndMonth) {
  const std::string mapping = absl::StrReplaceAll(kEarlierMapping, {{"DD/MM/YYYY", "YYYY-MM-DD"}});
  Read(BirthsWith(kBornColumn, {"04/09/2024", "04/19/2024"}), mapping);
  EXPECT_THAT(Values("birth_date"), ElementsAre("2024-04-09", "2024-04-19"));
  Read(BirthsWith(kBornColumn, {"04/09/2024"}), mapping);
  EXPECT_THAT(Refusals(), ElementsAre("2 Date of birth unclear_date_order"));
}

// Otherwise --skip-bad and the watched folder would publish the rows that seem good.
TEST_F(RealExport, AColumnThatContradictsItsMappingRefusesTheWholeFile) {
  const std::pair<std::string, const char*> cases[] = {
      {BirthsWith(kBornColumn, {"04/09/2024", "04/19/2024"}), "3 Date of birth other_date_order"},
      {BirthsWith(kBornColumn, {"2024-09-04", "19/04/2024"}), "2 Date of birth dates_partly_converted"},
      {BirthsWith(kSexColumn, {"M", "H"}), "3 Sex other_sex_codes"}};
  for (const auto& [table, refusal] : cases) {
    Read(table);
    EXPECT_EQ(Refusals().at(0), refusal);
    EXPECT_TRUE(survey_.unreadable);
  }
  Read(BirthsWith(kSexColumn, {"0", "1"}));
  EXPECT_THAT(Warnings(), ElementsAre("2 Sex zero_for_sex"));
}

TEST_F(RealExport, SeveralSheetsWithRecordsAreAskedAbout) {
  Xlsx book;
  for (const std::string year : {"2023", "2024"}) {
    book.AddSheet(
        year, book.Texts({"Entry No.", "Registered on", "Surname", "Given names", "Sex", "Date of birth"}) +
                  book.Texts({"1/" + year, year + "-06-17", "Moyo", "Eva", "F", year + "-05-19"}));
  }
  EXPECT_THAT(Propose(book.File()), ElementsAre("sheet=2023"));
  EXPECT_THAT(Propose(book.File(), {{"sheet", "2024"}}), IsEmpty());
  EXPECT_THAT(Values("birth_date"), ElementsAre("2024-05-19"));
  Read(book.File());
  EXPECT_THAT(Refusals(), ElementsAre("1  several_sheets"));
}

TEST_F(RealExport, WhatASpreadsheetHasSpoiltIsRefused) {
  Xlsx book;
  std::string rows =
      book.Texts({"Entry No.", "Registered on", "Surname", "Given names", "Sex", "Date of birth"});
  for (const std::string& number :
       {book.Number("44927", "17"), book.Number("20239913999000001"), std::string("<c><f>A2+1</f></c>")})
    rows += Xlsx::Row({number, book.Shared("17/06/2025"), book.Shared("Moyo"), "<c/>", book.Shared("F")});
  book.AddSheet("Births", rows);
  Read(book.File());
  EXPECT_THAT(Refusals(), ElementsAre("2 Entry No. unexpected_date", "3 Entry No. changed_number",
                                      "4 Entry No. formula_without_result"));
  Read(BirthsWith(kNumberColumn, {"Jan-23"}));
  EXPECT_THAT(Refusals(), ElementsAre("2 Entry No. unexpected_date"));
}

const std::string kPassportHeader =
    "MRZ 1,MRZ 2,Passport No.,Surname,Given names,Sex,Date of birth,Nationality,Date of expiry\n";

// The two cells with the lines of a Kenyan passport's zone.
std::string ZoneCells(std::string name, const std::string& number, const std::string& born, char sex,
                      const std::string& expires) {
  const auto checked = [](const std::string& field) { return field + identity::MrzCheckDigit(field); };
  name.resize(39, '<');
  const std::string end = checked(expires) + checked(std::string(14, '<'));
  return "P<KEN" + name + "," + checked(number) + "KEN" + checked(born) + sex + end +
         identity::MrzCheckDigit(checked(number) + checked(born) + end) + ",";
}

TEST_F(RealExport, AZoneMustBelongToItsRowAndASumIsNoRecord) {
  const std::string his = ZoneCells("OTIENO<<JUERGEN", "AK9000011", "790423", 'M', "310914"),
                    hers = ZoneCells("WAMBUI<<GRACE<NJERI", "AK9000022", "881130", 'F', "330115");
  const std::string he = "AK9000011,Otieno,Jürgen,M,23/04/1979,KEN,14/09/2031\n",
                    she = "AK9000022,Wambui,Grace,F,30/11/1988,KEN,15/01/2033\n";
  Propose(kPassportHeader + his + he + hers + she);
  const std::string plain = mapping_;
  EXPECT_THAT(Values("mrz_format"), ElementsAre("td3", "td3"));
  EXPECT_THAT(Warnings(), IsEmpty());
  Propose(kPassportHeader + his + he + hers + she + "Total,2,,,,,,,\n");
  EXPECT_EQ(mapping_, plain);
  EXPECT_THAT(Refusals(), ElementsAre("4  sum_row"));

  Propose(kPassportHeader + hers + he + his + she);
  EXPECT_EQ(survey_.bad, 2u);
  for (const char* const column : {"Passport No.", "Date of birth", "Sex", "Date of expiry", "Surname"})
    EXPECT_THAT(Refusals(), ::testing::Contains(fmt::format("2 {} mrz_contradicts_row", column)));
  // The first line has no check digit.
  Read(kPassportHeader + hers.substr(0, 45) + his.substr(45) + he, plain);
  EXPECT_THAT(Refusals(), ElementsAre("2 Surname mrz_contradicts_row", "2 Given names mrz_contradicts_row"));
  Read(kPassportHeader + absl::StrReplaceAll(his, {{"790423", "790424"}}) + he, plain);
  EXPECT_THAT(Refusals(), ElementsAre("2 MRZ 1+MRZ 2 bad_check_digit"));
}

TEST_F(RealExport, TheZoneGivesWhatNoColumnHasAlsoFromOneCell) {
  const std::string his = ZoneCells("OTIENO<<PAUL", "AK9000011", "790423", 'M', "310914");
  std::string hers = ZoneCells("WAMBUI<<GRACE", "AK9000022", "881130", 'F', "330115");
  hers[1] = 'D';
  Propose("MRZ,Surname,Given names,Sex,Date of birth,Date of expiry\n" + his.substr(0, 44) + his.substr(45) +
          "Otieno,Paul,M,23/04/1979,14/09/2031\n" + hers.replace(44, 1, " ") +
          "Wambui,Grace,F,30/11/1988,15/01/2033\n");
  EXPECT_THAT(Values("document_code"), ElementsAre("P", "PD"));
  EXPECT_THAT(Values("document_number"), ElementsAre("AK9000011", "AK9000022"));
}

TEST_F(RealExport, RefusedRowsAreTextInASpreadsheetAndComeBackWithoutTheMark) {
  Read("=Note," + kBirthHeader +
       "=SUM(B1:B9),1,17/06/2025,@Moyo,-Eva,Q,19/05/2025\n\" +x;=y\",2,17/06/2025,'t "
       "Hart,+Tom,Q,19/05/2025\n");
  ASSERT_TRUE(WriteBadRows(file_, ParseMapping(mapping_, "").value(), survey_, folder_ + "bad").ok());
  const std::string bad = files::ReadWholeFile(folder_ + "bad", 1 << 20).value();
  for (const char* const cells : {",'=Note,Entry No.", ",'=SUM(B1:B9),1,17/06/2025,'@Moyo,'-Eva,Q",
                                  ",\"' +x;=y\",2,17/06/2025,'t Hart,'+Tom,"})
    EXPECT_THAT(bad, HasSubstr(cells));
  Read(absl::StrReplaceAll(bad, {{",Q,", ",F,"}}));
  EXPECT_THAT(Values("family_name"), ElementsAre("@Moyo", "'t Hart"));
  EXPECT_THAT(Values("given_name"), ElementsAre("-Eva", "+Tom"));
}

TEST_F(RealExport, TooManyColumnsAreNamedAsTheCause) {
  for (const size_t columns : {4100, 100'000}) {
    Read(absl::StrReplaceAll(BirthsWith(kSexColumn, {"F"}), {{"\n", std::string(columns - 6, ',') + "\n"}}));
    EXPECT_THAT(Refusals(), ElementsAre("1  too_many_columns"));
    EXPECT_THAT(std::string(ProposeForFile(file_, {}).status().message()),
                HasSubstr("more than 4,096 columns"));
  }
}

}  // namespace
}  // namespace symbolon::office
