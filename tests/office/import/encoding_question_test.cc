#include "tables/proposal/encoding_question.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/error_reason.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"
#include "tables/table/table_row.h"
#include "tests/identity/encoded.h"

namespace symbolon::office {
namespace {

using identity::Encoded;
using ::testing::HasSubstr;

Question EncodingAskedOf(const std::string& file) {
  return EncodingOfTable(FileOfBytes(file), {}).value().question.value_or(Question());
}

std::string CellsReadAs(const Question& question, const std::string& encoding) {
  const auto choice = std::ranges::find(question.choices, encoding, &Question::Choice::answer);
  return choice == question.choices.end() ? "not offered" : choice->reads;
}

TEST(EncodingQuestion, Utf8AndAByteOrderMarkNeedNone) {
  for (const std::string& file : {std::string("Surname\nMoyo\n"), std::string("Surname\nPeña\n"),
                                  Encoded("\uFEFFSurname\nPeña\n", "utf-16be")})
    EXPECT_FALSE(EncodingOfTable(FileOfBytes(file), {}).value().question.has_value()) << file;
}

TEST(EncodingQuestion, HasNoGuessAndShowsCellsInEachCodePage) {
  for (const auto& [encoding, name] : {std::pair("windows-1252", "Sørensen"),
                                       {"windows-1250", "Mădălina"},
                                       {"windows-874", "ศรีสุข"},
                                       {"windows-1256", "الخطيب"},
                                       {"windows-1251", "Бондаренко"},
                                       {"windows-1254", "Yılmaz"},
                                       {"macintosh", "Muñoz"},
                                       {"ibm850", "Muñoz"},
                                       {"shift_jis", "山田"}}) {
    const Question question =
        EncodingAskedOf(Encoded(std::string("No.,Surname\n1,") + name + "\n", encoding));
    EXPECT_TRUE(question.open && question.is_required && question.answer.empty()) << encoding;
    EXPECT_EQ(CellsReadAs(question, encoding), name);
  }
}

TEST(EncodingQuestion, ShowsTheOneLateCellThatTellsTwoCodePagesApart) {
  std::string table = "No.,Surname\n";
  for (int i = 0; i < 20'000; ++i) table += "1,Pérez\n2,García\n3,Gómez\n4,Müller\n";
  const Question question = EncodingAskedOf(Encoded(table + "5,Mădălina\n", "windows-1250"));
  EXPECT_THAT(CellsReadAs(question, "windows-1250"), HasSubstr("Mădălina"));
  EXPECT_THAT(CellsReadAs(question, "windows-1252"), HasSubstr("Mãdãlina"));
}

TEST(EncodingQuestion, Utf16WithoutAMarkIsNamedAsTheCause) {
  const Question question = EncodingAskedOf(Encoded("No.,Surname\n1,ใจดี\n", "utf-16be"));
  EXPECT_THAT(CellsReadAs(question, "utf-16be"), HasSubstr("ใจดี"));
  EXPECT_THAT(EncodingNeeded(question).message(), HasSubstr("UTF-16 without a byte order mark"));
}

TEST(EncodingQuestion, AnAnswerThatCannotBeRightIsRefused) {
  const std::string file = "Surname,Given name\nPeña,Ana\n";
  const absl::Status refused = ReadTableSample(FileOfBytes(file), {{"encoding", "windows-1252"}}).status();
  EXPECT_THAT(refused.message(), HasSubstr("is UTF-8, and not windows-1252"));
  EXPECT_EQ(ReasonOf(refused), "bad_encoding");
  EXPECT_THAT(ReadTableSample(FileOfBytes(file), {{"encoding", "ansi"}}).status().message(),
              HasSubstr("\"ansi\" is not known"));
}

}  // namespace
}  // namespace symbolon::office
