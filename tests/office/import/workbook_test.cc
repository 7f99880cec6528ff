// What the cells of a workbook are read as.

#include "tables/table/workbook.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tables/table/table.h"
#include "tests/office/import/xlsx.h"

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;

// Each row below the header "A" as "line|cell|cell", or as the name of its problem.
std::vector<std::string> RowsOfFile(const TableFile& file, const std::string& sheet = "") {
  const auto table = Table::Open(file, {.sheet = sheet}, [](const auto& names) -> size_t {
                       return names[0] == "A";
                     }).value();
  if (const auto problem = table->header().problem) return {std::string(identity::ReasonName(*problem))};
  std::vector<std::string> rows;
  for (TableRow row; table->Next(row).value();) {
    rows.push_back(row.problem ? std::string(identity::ReasonName(*row.problem))
                               : fmt::format("{}|{}", row.line, fmt::join(row.fields, "|")));
  }
  return rows;
}

std::vector<std::string> RowsOfSheet(Xlsx book, const std::string& rows, const std::string& settings = "") {
  book.AddSheet("One", Xlsx::Row({Xlsx::Inline("A")}) + rows);
  return RowsOfFile(FileOfBytes(book.File(settings)));
}

std::string NumberShown(const std::string& value, const std::string& format,
                        const std::string& settings = "") {
  Xlsx book;
  const std::string row = Xlsx::Row({book.Number(value, format)});
  return RowsOfSheet(book, row, settings).at(0).substr(2);
}

TEST(Workbook, StringsAreSharedOrInlineAndMayHaveRunsAndEscapes) {
  Xlsx book;
  const std::string row = Xlsx::Row({book.Shared("Dvořák & son"), Xlsx::Inline("O'Hara"),
                                     book.SharedXml("<r><rPr><b/></rPr><t>An</t></r><r><t>na</t></r>"),
                                     book.SharedXml("<t>山田</t><rPh><t>ヤマダ</t></rPh>"),
                                     book.Shared("a_x000A_b_x005F_x0041_")});
  EXPECT_THAT(RowsOfSheet(book, row), ElementsAre("2|Dvořák & son|O'Hara|Anna|山田|a\nb_x0041_"));
}

TEST(Workbook, CellsAndRowsKeepTheirPlaces) {
  EXPECT_THAT(
      RowsOfSheet({},
                  R"(<x:row r="7"><x:c r="C7"><x:v>3</x:v></x:c><x:c r="XFD7" s="0"/></x:row><row r="8"/>)"
                  R"(<row><c t="b"><v>1</v></c><c t="d"><v>2024-02-21T10:00:00</v></c></row>)"),
      ElementsAre("7|||3", "9|TRUE|2024-02-21"));
}

TEST(Workbook, ZerosMayExistOnlyInTheFormat) {
  EXPECT_EQ(NumberShown("71", "0000"), "0071");
  EXPECT_EQ(NumberShown("123456", "0000"), "123456");
  EXPECT_EQ(NumberShown("1234567", R"(000\-00\-0000)"), "001-23-4567");
  EXPECT_EQ(NumberShown("12", R"("B/"0000;[Red]-0)"), "B/0012");
  EXPECT_EQ(NumberShown("123456", "[<=9999]0000;00-0000"), "12-3456");
  EXPECT_EQ(NumberShown("1234567", "#,##0"), "1234567");
  EXPECT_EQ(NumberShown("12", "0.00"), "12");
  EXPECT_EQ(NumberShown("3.1", "0.00"), "3.10");
  EXPECT_EQ(NumberShown("9.000000079191E12", "General"), "9000000079191");
  // Its last digits are lost, and the importer refuses this form.
  EXPECT_EQ(NumberShown("2.02399139990000E+16", "00000000000000000"), "2.02399139990000E+16");
}

TEST(Workbook, DatesAreCountedInBothSystems) {
  for (const char* const format : {"14", "22", "dd/mm/yyyy", R"([$-107041E]d\ mmmm\ yyyy;@)", "m/d/yy h:mm"})
    EXPECT_EQ(NumberShown("45343.77", format), "2024-02-21") << format;
  EXPECT_EQ(NumberShown("45343.75", "14"), "2024-02-21 18:00");  // it may be a midnight in UTC
  EXPECT_EQ(NumberShown("43881", "14", R"(<workbookPr date1904="1"/>)"), "2024-02-21");
  EXPECT_EQ(NumberShown("59", "14"), "1900-02-28");
  EXPECT_EQ(NumberShown("61", "14"), "1900-03-01");
  EXPECT_EQ(NumberShown("59", "14", R"(<fileVersion appName="Calc"/>)"), "1900-02-27");
  EXPECT_EQ(NumberShown("-3650", "14", R"(<fileVersion appName="Calc"/>)"), "1890-01-01");
  EXPECT_EQ(NumberShown("43678", "17"), "2019-08");  // somebody typed 08/2019
  EXPECT_EQ(NumberShown("45343", R"(0" days")"), "45343 days");
}

TEST(Workbook, AFormulaGivesItsSavedResult) {
  EXPECT_THAT(
      RowsOfSheet(
          {},
          R"(<row><c><f>1+1</f><v>2</v></c><c t="str"><f>B1</f><v>Ana</v></c><c t="str"><f>""</f><v></v></c>)"
          R"(<c t="e"><f>1/0</f><v>#DIV/0!</v></c><c><f>1+1</f><v/></c></row>)"),
      ElementsAre("2|2|Ana||#VALUE!|#N/A"));
}

TEST(Workbook, TheSheetWithTheColumnsIsRead) {
  Xlsx book;
  book.AddSheet("Notes", book.Texts({"Exported on Monday"}));
  book.AddSheet("Old", book.Texts({"A"}) + book.Texts({"old"}), "hidden");
  book.AddSheet("Template", book.Texts({"A"}));
  book.AddSheet("2024", book.Texts({"Births"}) + book.Texts({"A"}) + book.Texts({"new"}));
  EXPECT_THAT(RowsOfFile(FileOfBytes(book.File())), ElementsAre("3|new"));
  EXPECT_THAT(RowsOfFile(FileOfBytes(book.File()), "old"), ElementsAre("2|old"));
}

TEST(Workbook, WhatCannotBeReadIsNamed) {
  Xlsx book;
  book.AddSheet("One", book.Texts({"A"}) + book.Texts({"a"}));
  const std::string file = book.File();
  EXPECT_THAT(RowsOfFile(FileOfBytes(file.substr(0, file.size() - 30))), ElementsAre("bad_workbook"));
  EXPECT_THAT(RowsOfFile(FileOfBytes(Zipped({{"content.xml", "<ods/>"}}))), ElementsAre("other_file_type"));
  EXPECT_THAT(RowsOfFile(FileOfBytes("\xD0\xCF\x11\xE0 xls")), ElementsAre("other_file_type"));
  auto parts = book.Parts();
  parts["xl/sharedStrings.xml"].insert(0, "<!DOCTYPE sst [<!ENTITY a 'b'>]>");
  EXPECT_THAT(RowsOfFile(FileOfBytes(Zipped(parts))), ElementsAre("bad_workbook"));
  EXPECT_THAT(RowsOfSheet({}, R"(<row><c t="s"><v>9</v></c></row>)"), ElementsAre("bad_workbook"));
  EXPECT_THAT(RowsOfSheet({}, "<row><c><v>1</v></row>"), ElementsAre("bad_workbook"));
  EXPECT_THAT(RowsOfSheet({}, R"(<row><c r="FAO2"><v>1</v></c></row>)"), ElementsAre("too_many_columns"));
  EXPECT_THAT(RowsOfSheet({}, Xlsx::Row({Xlsx::Inline(std::string(kMaxFieldBytes + 1, 'a'))})),
              ElementsAre("field_too_long"));
}

TEST(Workbook, ALongSharedTextCountsForEachOfItsCells) {
  Xlsx book;
  const std::string row = Xlsx::Row({book.Shared(std::string(60'000, 'a'))});
  std::string rows;
  for (int i = 0; i < 100; ++i) rows += row;
  EXPECT_EQ(RowsOfSheet(book, rows).back(), "workbook_too_large");
}

TEST(Workbook, OneThatUnpacksToTooMuchIsRefusedBeforeItIsRead) {
  Xlsx book;
  book.AddSheet("One", book.Texts({"A"}) + std::string(size_t{16} << 20, ' '));
  std::string file = book.File();
  EXPECT_THAT(RowsOfFile(FileOfBytes(file)), ElementsAre("workbook_too_large"));

  // A small sheet that states 3 GiB in the directory of the ZIP file.
  book = Xlsx();
  book.AddSheet("One", book.Texts({"A"}) + book.Texts({"a"}));
  file = book.File();
  file[file.rfind("xl/worksheets/sheet1.xml") - 46 + 27] = '\xC0';
  EXPECT_THAT(RowsOfFile(FileOfBytes(file)), ElementsAre("workbook_too_large"));
}

}  // namespace
}  // namespace symbolon::office
