#include "tables/importer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

const std::string kMapping = R"(
version = 1
keep_years = 9
record_type = "birth"
[csv]
[placeholders]
values = ["-", "unknown"]
[fields]
registration_number = { column = "no" }
registration_date = { column = "registered" }
family_name = { column = "family" }
given_name = { columns = ["given", "middle"] }
family_name_latin = { column = "family" }
given_name_latin = { columns = ["given", "middle"] }
sex = { column = "sex", values = { boy = "M", girl = "F" } }
birth_date = { column = "born", format = "DD/MM/YYYY", drop_below_year_if = ["estimated", "Y"] }
birth_country = { const = "THA" }
)";
const std::string kHeader = "no,registered,family,given,middle,sex,born,estimated\n";

struct Read {
  std::vector<ImportedRow> rows;

  // "line column reason" of everything refused.
  std::vector<std::string> Refused() const {
    std::vector<std::string> out;
    for (const ImportedRow& row : rows) {
      for (const Refusal& r : row.refusals) {
        EXPECT_EQ(r.line, row.line);
        EXPECT_FALSE(row.record.has_value());
        out.push_back(std::to_string(r.line) + " " + r.column + " " + std::string(r.reason_code()));
      }
    }
    return out;
  }
};

Read Import(const std::string& csv, const std::string& mapping = kMapping) {
  auto reader = RecordReader::Create(ParseMapping(mapping, "m.toml").value(),
                                     {.fingerprint_key = {}, .current_year = 2024}, FileOfBytes(csv))
                    .value();
  Read read;
  ImportedRow row;
  while (reader->Next(row).value()) read.rows.push_back(std::move(row));
  EXPECT_FALSE(reader->Next(row).value());
  return read;
}

TEST(Importer, ARowBecomesARecord) {
  const Read read = Import(kHeader + "A-1,2024-01-15,O’Hara,Ana,Lourdes,girl,12/01/2024,N\n");
  ASSERT_THAT(read.Refused(), IsEmpty());
  const ImportedRow& row = read.rows.at(0);
  EXPECT_EQ(row.line, 2u);
  EXPECT_EQ(row.key, "A-1");
  EXPECT_THAT(row.warnings, IsEmpty());
  const identity::Record& r = *row.record;
  EXPECT_EQ(r.Get("registration_number"), "A1");
  EXPECT_EQ(r.Get("family_name"), "O’Hara");
  EXPECT_EQ(r.Get("given_name"), "Ana Lourdes");
  EXPECT_EQ(r.Get("family_name_latin"), "OHARA");
  EXPECT_EQ(r.Get("given_name_latin"), "ANA<LOURDES");
  EXPECT_EQ(r.Get("sex"), "F");
  EXPECT_EQ(r.Get("birth_date"), "2024-01-12");
  EXPECT_EQ(r.Get("birth_country"), "THA");
  EXPECT_EQ(r.Get("birth_year"), "2024");  // derived
  EXPECT_EQ(r.Get("late_registration"), "false");
}

TEST(Importer, PlaceholdersAndEmptyCellsAreAbsent) {
  const Read read = Import(kHeader + "1,2024-01-15,-,Mali, unknown ,girl,,\n");
  ASSERT_THAT(read.Refused(), IsEmpty());
  const identity::Record& r = *read.rows.at(0).record;
  EXPECT_EQ(r.Get("family_name"), "Mali");  // a mononym
  EXPECT_EQ(r.Get("family_name_latin"), "MALI");
  EXPECT_FALSE(r.values[1].has_value());
  EXPECT_FALSE(r.values[3].has_value());
  EXPECT_FALSE(r.values[4].has_value());
}

TEST(Importer, AnEstimatedDateKeepsTheYear) {
  const Read read =
      Import(kHeader + "1,2024-01-15,A,B,,boy,01/01/1996,Y\n2,2024-01-15,A,B,,boy,01/01/1996,N\n");
  EXPECT_EQ(read.rows.at(0).record->Get("birth_date"), "1996-XX-XX");
  EXPECT_EQ(read.rows.at(1).record->Get("birth_date"), "1996-01-01");
}

TEST(Importer, EveryRefusalOfARowIsReportedWithItsColumn) {
  const Read read = Import(kHeader +
                           "1,2024-02-30,A4,B\x01,,man,30/02/2024,\n"
                           "2,,,,,,,\n"
                           ",2024-01-15,A,B,,boy,,\n");
  EXPECT_THAT(read.Refused(), ElementsAre("2 given bad_character", "2 family digit_in_name",  // each once
                                          "2 born bad_date", "2 sex unknown_value", "2 registered bad_date",
                                          "3 family no_name", "3 sex missing_value",
                                          "3 registered missing_value", "4 no missing_value"));
}

TEST(Importer, NoReportHoldsAValue) {
  const Read read =
      Import(kHeader + "SECRET1,SECRET2,SECRET3,SECRET4\x01,SECRET5,SECRET6,SECRET7,SECRET8\nSECRET9\n");
  for (const std::string& refused : read.Refused())
    EXPECT_EQ(refused.find("SECRET"), std::string::npos) << refused;
  EXPECT_EQ(read.rows.size(), 2u);
}

TEST(Importer, ARepeatedNumberIsRefusedWithTheEarlierLineHoweverItIsWritten) {
  const std::string rest = ",2024-01-15,A,B,,boy,,\n";
  const Read read =
      Import(kHeader + "A-1" + rest + "A-2" + rest + "a / 1" + rest + "12" + rest + "0012" + rest);
  EXPECT_THAT(read.Refused(), ElementsAre("4 no duplicate_key", "6 no duplicate_key"));
  EXPECT_EQ(read.rows[2].refusals[0].earlier_line, 2u);
}

// Book 1, page 12 is another record than book 11, page 2.
TEST(Importer, NumbersOfOtherPartsAreOtherKeys) {
  const std::string rest = ",2024-01-15,A,B,,boy,,\n";
  const Read read = Import(kHeader + "1/12" + rest + "11/2" + rest);
  ASSERT_THAT(read.Refused(), IsEmpty());
  EXPECT_NE(read.rows[0].key, read.rows[1].key);
  EXPECT_EQ(read.rows[0].record->Get("registration_number"), "112");
}

TEST(Importer, ShortAndLongRows) {
  EXPECT_THAT(Import(kHeader + "1,2024-01-15\n1,2024-01-15,A,B,,boy,,,\n").Refused(),
              ElementsAre("2  wrong_column_count", "3  wrong_column_count"));
}

TEST(Importer, HeadersAreChecked) {
  EXPECT_THAT(Import("").Refused(), ElementsAre("1  empty_file"));
  EXPECT_THAT(Import("\xEF\xBB\xBF\r\n").Refused(), ElementsAre("1  empty_file"));
  EXPECT_THAT(Import("no,registered,family,middle,sex,born\n1,2\n").Refused(),
              ElementsAre("1 given missing_column", "1 estimated missing_column"));
  const std::string other_columns = kHeader.substr(kHeader.find(',') + 1);
  EXPECT_THAT(Import("no,no," + other_columns).Refused(), ElementsAre("1 no duplicate_column"));
  EXPECT_THAT(Import("note,note,no," + other_columns).Refused(), IsEmpty());
  EXPECT_THAT(Import("\"no\n").Refused(), ElementsAre("1  bad_quoting"));
  EXPECT_THAT(Import(kHeader).Refused(), IsEmpty());
}

TEST(Importer, ATitleMayStandAboveTheHeader) {
  for (const std::string& title : {std::string("CIVIL REGISTRATION,,,,,,,\n\n"), std::string(300, 'a') + "\n",
                                   std::string("The \"births\"\n")}) {
    const Read read = Import(title + kHeader + "A-1,2024-01-15,O’Hara,Ana,Lourdes,girl,12/01/2024,N\n");
    EXPECT_THAT(read.Refused(), IsEmpty()) << title;
    EXPECT_EQ(read.rows.size(), 1u) << title;
  }
  // One sentence, and not one for each column.
  std::string letter;
  for (int i = 0; i < 10; ++i) letter += "Dear registrar\n";
  EXPECT_THAT(Import(letter + kHeader).Refused(), ElementsAre("1  no_header"));
}

TEST(Importer, ATextThatTheColumnTranslatesIsNoPlaceholder) {
  std::string mapping = kMapping;
  mapping.replace(mapping.find("girl = "), 0, "\"-\" = \"X\", ");
  const Read read = Import(kHeader + "A-1,2024-01-15,O’Hara,Ana,-,-,12/01/2024,N\n", mapping);
  ASSERT_THAT(read.Refused(), IsEmpty());
  EXPECT_EQ(read.rows.at(0).record->Get("sex"), "X");
  EXPECT_EQ(read.rows.at(0).record->Get("given_name"), "Ana");
}

// Which one a spreadsheet takes depends on the settings of the computer.
TEST(Importer, CommasSemicolonsAndTabsSeparateColumns) {
  for (const char delimiter : {',', ';', '\t'}) {
    std::string text = "\n" + kHeader + "A-1,2024-01-15,O’Hara,Ana,Lourdes,girl,12/01/2024,N\n";
    std::replace(text.begin(), text.end(), ',', delimiter);
    const Read read = Import(text);
    ASSERT_THAT(read.Refused(), IsEmpty()) << delimiter;
    EXPECT_EQ(read.rows.at(0).record->Get("given_name"), "Ana Lourdes");
  }
  std::string declared = kMapping;
  declared.replace(declared.find("[csv]\n"), 6, "[csv]\ndelimiter = \";\"\n");
  EXPECT_THAT(Import(kHeader, declared).Refused(), IsEmpty());
}

// What a spreadsheet does to a table, and what a clerk may mix up.
TEST(Importer, WrongDataThatLooksGoodIsFound) {
  const Read read = Import(kHeader +
                           "1.20034E+08,2024-01-15,A,B,,boy,,\n"
                           "\"1,2E+11\",2024-01-15,A,B,,boy,,\n"
                           "12E5,2024-01-15,A,B,,boy,,\n"
                           "12.0,2024-01-15,A,B,,boy,,\n"
                           "N/A,2024-01-15,#N/A,B,,boy,#####,\n"
                           "3,2014-01-15,A,B,,boy,12/01/2024,\n"
                           "4,2024-01-15,A,B,,boy,2024,\n"
                           ",,,,,,,\n"
                           "5,2024-01-15,John Muthoni,,,boy,,\n");
  EXPECT_THAT(read.Refused(), ElementsAre("2 no changed_number", "3 no changed_number", "5 no changed_number",
                                          "6 family spreadsheet_error", "6 born spreadsheet_error",
                                          "6 no bad_number", "7 registered before_birth"));
  ASSERT_EQ(read.rows.size(), 8u);
  Refusal whole_name{10, "family", identity::RejectCode::kWholeName};
  for (const char* const name : {"family_name", "family_name_latin"})
    whole_name.slots.set(identity::FindSlot(*read.rows[7].record.value().type, name)->number);
  EXPECT_THAT(read.rows[7].warnings, ElementsAre(whole_name));

  std::string joined = kMapping;
  joined.replace(joined.find("column = \"no\""), 13, "columns = [\"no\", \"estimated\"]");
  EXPECT_THAT(Import(kHeader + "2024.0,2024-01-15,A,B,,boy,,7\n", joined).Refused(),
              ElementsAre("2 no changed_number"));
}

TEST(Importer, ColumnNamesAreComparedInCanonicalForm) {
  std::string header = kHeader;
  header.replace(header.find("family"), 6, "\" family\u200b \"");
  EXPECT_THAT(Import(header + "1,2024-01-15,A,B,,boy,,\n").Refused(), IsEmpty());
}

TEST(Importer, QuotesNewlinesAndUnmappedColumns) {
  const Read read = Import(
      "title,no,registered,family,given,middle,sex,born,estimated\r\n"
      "Dr,1,2024-01-15,\"D'Arc, \"\"Jo\"\"\",\"Jeanne\r\nMarie\",,girl,,\r\n"
      "Mr,2,2024-01-15,A4,B,,boy,,\r\n");
  EXPECT_THAT(read.Refused(), ElementsAre("4 family digit_in_name"));
  EXPECT_EQ(read.rows.at(0).record->Get("family_name"), "D'Arc, \"Jo\"");
  EXPECT_EQ(read.rows.at(0).record->Get("given_name"), "Jeanne Marie");
  EXPECT_EQ(read.rows.at(0).record->Get("family_name_latin"), "DARC<JO");
}

TEST(Importer, UnreadableRowsNameTheColumn) {
  const std::string huge(1u << 20, 'x');
  const Read read =
      Import(kHeader + "1,2024-01-15,a\"b,B,,boy,,\n" + std::string("2,2024-01-15,A,B\0,,boy,,\n", 25) +
             "3,2024-01-15,A,B,,boy,,\n4,2024-01-15," + huge + ",B,,boy,,\n");
  EXPECT_THAT(read.Refused(),
              ElementsAre("2 family bad_quoting", "3 given bad_character", "5 family field_too_long"));
  EXPECT_TRUE(read.rows.at(2).ok());
}

TEST(Importer, ABadByteEndsTheFile) {
  const Read read =
      Import(kHeader + "1,2024-01-15,A,B,,boy,,\n2,2024-01-15,\xff,B,,boy,,\n3,2024-01-15,A,B,,boy,,\n");
  EXPECT_THAT(read.Refused(), ElementsAre("3  bad_encoding"));
  EXPECT_EQ(read.rows.size(), 2u);
}

// Doc 9303 prefers the registered Latin form; without one, only a name in Latin letters, or in letters of a
// declared language, has one.
TEST(Importer, TheLatinFormOfANameThatIsRegisteredInOneColumnOnly) {
  std::string plain = kMapping;
  for (const char* line : {"family_name_latin = { column = \"family\" }\n",
                           "given_name_latin = { columns = [\"given\", \"middle\"] }\n"}) {
    plain.erase(plain.find(line), std::string(line).size());
  }
  const std::string rows =
      kHeader +
      "1,2024-01-15,Nguyễn,Văn,,boy,,\n2,2024-01-15,Коваленко,Ганна,,girl,,\n3,2024-01-15,ใจดี,กานต์,,boy,,\n";
  const Read read = Import(rows, plain);
  ASSERT_THAT(read.Refused(), IsEmpty());
  EXPECT_EQ(read.rows[0].record->Get("family_name_latin"), "NGUYEN");
  EXPECT_FALSE(read.rows[1].record->values[2].has_value());
  EXPECT_THAT(read.rows[1].warnings,
              ElementsAre(Refusal{3, "family_name_latin", identity::RejectCode::kNeedsLatin}));
  EXPECT_THAT(read.rows[2].warnings,
              ElementsAre(Refusal{4, "family_name_latin", identity::RejectCode::kNeedsLatin}));
  std::string declared = plain;
  declared.replace(declared.find("{ column = \"family\" }"), 21, "{ column = \"family\", lang = \"uk\" }");
  const Read ukrainian = Import(rows, declared);
  EXPECT_EQ(ukrainian.rows[1].record->Get("given_name_latin"), "HANNA");
  EXPECT_THAT(ukrainian.rows[2].warnings.size(), 1u);
}

TEST(Importer, DatesOfAnMrz) {
  std::string mrz = kMapping;
  mrz.replace(mrz.find("DD/MM/YYYY"), 10, "MRZ");
  EXPECT_EQ(Import(kHeader + "1,2024-01-15,A,B,,boy,8705<<,\n", mrz).rows.at(0).record->Get("birth_date"),
            "1987-05-XX");
}

TEST(Importer, AConvertedEncoding) {
  std::string thai = kMapping;
  thai.replace(thai.find("[csv]\n"), 6, "[csv]\nencoding = \"windows-874\"\n");
  thai.replace(thai.find("family_name_latin = { column = \"family\" }"), 41, "");
  thai.replace(thai.find("given_name_latin = { columns = [\"given\", \"middle\"] }"), 52, "");
  const Read read = Import(
      kHeader + "1,2024-01-15,\xe3\xa8\xb4\xd5,\xa1\xd2\xb9,,boy,,\n2,2024-01-15,\xfc,B,,boy,,\n", thai);
  EXPECT_EQ(read.rows.at(0).record->Get("family_name"), "ใจดี");
  EXPECT_THAT(read.Refused(), ElementsAre("3  bad_encoding"));
}

TEST(Importer, RandomBytesNeverCrash) {
  std::mt19937_64 random(11);
  const std::string good =
      kHeader + "1,2024-01-15,Jaidee,Somchai,,boy,12/01/2024,N\n2,2024-01-16,กานต์,Li,,girl,13/01/2024,Y\n";
  for (int i = 0; i < 3000; ++i) {
    std::string broken = good;
    for (size_t n = 1 + random() % 4; n > 0; --n)
      broken[random() % broken.size()] = static_cast<char>(random() % 256);
    for (const ImportedRow& row : Import(broken).rows) EXPECT_EQ(row.record.has_value(), row.ok());
  }
}

TEST(KeyIndex, KnowsWhatItHasSeenUnderItsKey) {
  KeyIndex index(nullptr);
  const auto insert = [&](ByteView key, uint64_t line) {
    return *index.Insert(FingerprintOf({1, 2, 3}, key), line);
  };
  EXPECT_EQ(insert("A1", 2), 2u);
  EXPECT_EQ(insert("A2", 3), 3u);
  EXPECT_EQ(insert("", 4), 4u);
  EXPECT_EQ(insert("A1", 5), 2u);
}

}  // namespace
}  // namespace symbolon::office
