// A column that may hold statuses, but that the mapping does not read, waits for an answer (docs/guides/mapping.md).

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class StatusColumns : public SmallOffice {
 protected:
  void SetUp() override { UseNewVault(); }

  // Writes a row for each text in `cells`, which fills the further columns that `headings` names.
  TableRequest Written(const std::vector<std::string>& cells, const std::string& headings = ",Tila") {
    std::string text = "Number,Registered on,Surname,Given names,Sex,Date of birth" + headings + "\n";
    for (size_t i = 0; i < cells.size(); ++i) {
      text += fmt::format("{},2025-06-20,{},Sasha,F,2025-06-1{}{}{}\n", rows_[i].number(),
                          rows_[i].values.at("family_name"), i, headings.empty() ? "" : ",", cells[i]);
    }
    return {.file = vault_->Write("births.csv", text), .mapping = vault_->PathOf("births.toml"), .yes = true};
  }
  Json Propose(const TableRequest& table, const std::vector<std::string>& answers) {
    std::filesystem::remove(table.mapping.c_str());
    return Encode(Do(ProposeMapping{{.file = table.file, .propose = table.mapping, .answer = answers}}));
  }
  // Also checks that the doctor reports a fault exactly if a question waits.
  size_t OpenQuestions() {
    const size_t count = Do(ListTasks()).columns.size();
    EXPECT_EQ(ReasonsOf(Do(RunCheckup()).faults).find("status_not_read") != std::string::npos, count > 0);
    return count;
  }

  const Papers rows_ = {Born("Orlova, Sasha"), Born("Belov, Sasha"), Born("Sidorov, Sasha"),
                        Born("Popova, Sasha")};
};

TEST_F(StatusColumns, AStatusThatComesAfterTheMappingWaitsForAnAnswer) {
  Propose(Written({"", ""}), {"type=birth"});
  EXPECT_EQ(ReasonsOf(Do(PublishTable{Written({"", ""})}).warnings), "");
  const std::vector<std::string> later = {"", "r", "r", ""};
  const auto expect_question = [](const TableReport& report) {
    ASSERT_EQ(ReasonsOf(report.warnings), "status_not_read");
    EXPECT_EQ(report.warnings[0].column, "Tila");
    EXPECT_EQ(RefusedLines(report), "4:status_unanswered");
  };
  expect_question(Do(CheckTable{Written(later)}));
  EXPECT_EQ(OpenQuestions(), 0U);
  expect_question(Do(PublishTable{Written(later)}));
  EXPECT_EQ(OpenQuestions(), 1U);
  EXPECT_TRUE(Do(PublishTable{Written({"", ""})}).ok);
  EXPECT_EQ(Statuses(rows_), "vv-v");
  EXPECT_EQ(OpenQuestions(), 1U);

  EXPECT_TRUE(std::ranges::any_of(Propose(Written(later), {})["questions"], [](const Json& one) {
    return one["id"] == "unused" && one["open"] == true && one["required"] == true;
  }));
  Propose(Written(later), {"unused=status:Tila", "status:Tila:=valid", "status:Tila:r=revoked"});
  EXPECT_TRUE(Do(PublishTable{Written(later)}).ok);
  EXPECT_EQ(Statuses(rows_), "vr-v");
  EXPECT_EQ(OpenQuestions(), 0U);

  PublishTable unknown_word{Written({"q", "r", "r", "r"})};
  unknown_word.skip_bad = true;
  Do(unknown_word);
  EXPECT_EQ(Statuses(rows_), "vr-r");
  EXPECT_EQ(OpenQuestions(), 1U);
  const TableRequest without_column = Written({"", "", "", ""}, "");
  Propose(without_column, {"type=birth"});
  EXPECT_THAT(Encode(Do(CheckTable{without_column})).dump(), HasSubstr("vanished_status"));
}

TEST_F(StatusColumns, RevocationsContinueAndADismissalCoversOnlyItsTexts) {
  const auto after_remark = [&](const std::string& remark) {
    Do(PublishTable{Written({"r,", "a," + remark}, ",Tila,Huomautus")});
    return fmt::format("{} {}", Statuses(rows_), OpenQuestions());
  };
  Propose(Written({"a", "r"}), {"unused=status:Tila", "status:Tila:a=valid", "status:Tila:r=revoked"});
  Do(PublishTable{Written({"a"})});
  EXPECT_EQ(after_remark("cancelled"), "r--- 1");
  Do(ListTasks{{.dismiss = {Do(ListTasks()).columns.at(0).item}}});
  EXPECT_EQ(after_remark("cancelled"), "rv-- 0");
  EXPECT_EQ(after_remark("void"), "rv-- 1");
}

}  // namespace
}  // namespace symbolon::app::walk
