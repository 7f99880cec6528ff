#include "office/publish/survey.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "files/atomic_file.h"

namespace symbolon::office {
namespace {

Mapping MappingFor(const std::string& encoding) {
  return ParseMapping(
             "version = 1\nkeep_years = 9\nrecord_type = \"birth\"\n[csv]\nencoding = \"" + encoding + R"("
[fields]
registration_number = { column = "Número" }
registration_date = { column = "Day" }
given_name = { column = "Name" }
sex = { column = "Sex" }
)",
             "m.toml")
      .value();
}

// Whoever corrects the file of bad rows can publish it as it is, and what is still bad comes back once more.
TEST(Survey, TheFileOfBadRowsCanBeCorrectedAndReadWithTheSameMapping) {
  const std::string file = ::testing::TempDir() + "symbolon-survey.csv", bad_file = file + ".bad";
  const std::string text =
      "Births;;;\r\nNúmero;Day;Name;Sex\r\n1;2024-01-15;Peña;F\r\n2;2024-02-30;\"Muñoz;\r\nA\";F\r\n\r\n"
      "3;2024-01-15;Capek;F;\r\n1;2024-01-15;Zoë;F\r\n";
  std::string latin;  // all its characters are of U+0000 to U+00FF
  for (size_t i = 0; i < text.size(); ++i)
    latin += text[i] == '\xC3' ? static_cast<char>(text[++i] + 0x40) : text[i];
  for (const auto& [encoding, bytes] : {std::pair("utf-8", text), {"windows-1252", latin}}) {
    const Mapping mapping = MappingFor(encoding);
    const auto survey = [&](const std::string& of) {
      return SurveyFile(of, mapping, [](const auto&) { return ""; }).value();
    };
    ASSERT_TRUE(files::WriteFileAtomically(file, bytes).ok());

    Survey first = survey(file);
    EXPECT_EQ(first.good, 1u);
    ASSERT_EQ(first.bad, 3u) << encoding;
    EXPECT_EQ(first.refusals[2].Text(), "Número: An earlier row has the same number. See line 3.");
    ASSERT_TRUE(WriteBadRows(file, mapping, first, bad_file).ok());

    // The third row is no double any more, and the others are as bad as before.
    const Survey again = survey(bad_file);
    EXPECT_EQ(again.good, 1u) << encoding;
    EXPECT_EQ(again.examples[0].record.Get("family_name"), "Zoë") << encoding;
    ASSERT_EQ(again.refusals.size(), 2u) << encoding;
    EXPECT_EQ(again.refusals[0].Text(), first.refusals[0].Text());
    EXPECT_EQ(again.refusals[1].Text(), first.refusals[1].Text());
    ASSERT_TRUE(WriteBadRows(bad_file, mapping, again, file).ok());
    EXPECT_FALSE(survey(file).unreadable) << encoding;
  }
  std::filesystem::remove(file);
  std::filesystem::remove(bad_file);
}

// 200 rows with the same mistake are one line to read.
TEST(Survey, RefusalsAreSummedByColumnAndReason) {
  const std::string file = ::testing::TempDir() + "symbolon-sums.csv";
  std::string text = "Número;Day;Name;Sex\n";
  for (int i = 1; i <= 200; ++i) text += std::to_string(i) + ";2024-02-30;Ana;" + (i == 9 ? "Q" : "F") + "\n";
  text += "201;2024-02-03;Ana;F\n201;2024-02-03;Ana;F\n";
  ASSERT_TRUE(files::WriteFileAtomically(file, text).ok());
  const Survey survey = SurveyFile(file, MappingFor("utf-8"), [](const auto&) { return ""; }).value();
  std::vector<std::string> sums;
  for (const ReasonSum& s : survey.sums)
    sums.push_back(s.column + " " + s.reason + " " + std::to_string(s.rows) + ": " + s.lines);
  EXPECT_EQ(sums, (std::vector<std::string>{"Day bad_date 200: 2, 3, 4, 5, 6, ...", "Sex bad_sex 1: 10",
                                            "Número duplicate_key 1: 203 (like line 202)"}));
  std::filesystem::remove(file);
}

// Whoever has the file sees whose row it is, and what stands there.
TEST(Survey, WhatMostRowsHaveIsMissedAndWhatIsToComeIsRefused) {
  const std::string file = ::testing::TempDir() + "symbolon-missed.csv";
  const Mapping mapping = ParseMapping(R"(
version = 1
keep_years = 9
record_type = "birth"
[fields]
registration_number = { columns = ["No", "Year"], join = "/" }
registration_date = { column = "Day" }
family_name = { column = "Family" }
given_name = { column = "Name" }
birth_date = { column = "Born" }
sex = { column = "Sex" }
)",
                                       "m.toml")
                              .value();
  ASSERT_TRUE(files::WriteFileAtomically(file,
                                         "No,Year,Day,Family,Name,Born,Sex\n"
                                         "1,2023,2023-01-15,Vega,Ana,2023-01-14,F\n"
                                         "2,2023,2023-01-15,Vega,Eva,,F\n"
                                         "3,2023,2023-01-15,,Eva,2023-01-13,F\n"
                                         "4,2023,2140-01-15,Peña,Zoë,2023-01-14,F\n"
                                         "5,2023,2023-01-15,Peña,Lea,2023-01-14,F\n")
                  .ok());
  const Survey survey = SurveyFile(file, mapping, [](const auto&) { return ""; }).value();
  ASSERT_EQ(survey.refusals.size(), 1u);
  EXPECT_EQ(survey.refusals[0].reason, "in_future");
  EXPECT_EQ(survey.refusals[0].row.whose, "4/2023, Zoë Peña");
  EXPECT_EQ(survey.refusals[0].row.value, "2140-01-15");
  ASSERT_EQ(survey.odd.size(), 2u);
  EXPECT_EQ(survey.odd[0].reason, kNoBirthDate);
  EXPECT_EQ(survey.odd[0].line, 3u);
  EXPECT_EQ(survey.odd[1].reason, kNoFamilyName);
  EXPECT_EQ(survey.odd[1].line, 4u);
  std::filesystem::remove(file);
}

}  // namespace
}  // namespace symbolon::office
