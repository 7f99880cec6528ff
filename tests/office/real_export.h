#pragma once
// A table as an office brings it: a mapping is proposed, and the table is read with that.

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "files/atomic_file.h"
#include "office/publish/propose.h"
#include "office/publish/remembered.h"
#include "office/publish/survey.h"

namespace symbolon::office {

using Lines = std::vector<std::string>;

inline const std::string kEarlierMapping = R"(
version = 1
record_type = "birth"
keep_years = 100
[csv]
encoding = "utf-8"
delimiter = ","
[fields]
registration_number = { column = "Entry No." }
registration_date = { column = "Registered on", format = "DD/MM/YYYY" }
family_name = { column = "Surname" }
given_name = { column = "Given names" }
sex = { column = "Sex" }
birth_date = { column = "Date of birth", format = "DD/MM/YYYY" }
)";

class RealExport : public ::testing::Test {
 protected:
  void SetUp() override { std::filesystem::create_directories(folder_); }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  // Proposes a mapping, and reads the table with it. Returns the open questions as "id=guess".
  Lines Propose(const std::string& table, const Answers& answers = {}, const std::string& country = "") {
    EXPECT_TRUE(files::WriteFileAtomically(file_, table).ok());
    const Proposal proposal =
        ProposeForFile(file_,
                       {.record_type = "", .country = country, .find_provinces = {}, .answers = answers},
                       remembered_)
            .value();
    Lines open;
    for (const Question& question : proposal.questions) {
      if (question.open && (lists_all_ || (question.id != "type" && question.id != "unused")))
        open.push_back(question.id + "=" + question.answer);
    }
    Read(table, MappingText(proposal));
    return open;
  }

  void Read(const std::string& table, const std::string& mapping = kEarlierMapping) {
    ASSERT_TRUE(files::WriteFileAtomically(file_, table).ok());
    mapping_ = mapping;
    const auto parsed = ParseMapping(mapping, "m.toml");
    ASSERT_TRUE(parsed.ok()) << parsed.status() << mapping;
    survey_ = SurveyFile(file_, *parsed, [](const auto&) { return ""; }).value();
  }

  // As after publishing the last table.
  void Remember() {
    ASSERT_TRUE(files::WriteFileAtomically(folder_ + "m.toml", mapping_).ok());
    RememberingOf(file_, folder_ + "m.toml", 0).value()(remembered_);
  }

  Lines Values(const char* attribute) const {
    Lines values;
    for (const NumberedRecord& example : survey_.examples) values.emplace_back(example.record.Get(attribute));
    return values;
  }
  static Lines Listed(const std::vector<Refused>& rows) {
    Lines lines;
    for (const Refused& row : rows) {
      if (row.reason != "needs_latin")
        lines.push_back(fmt::format("{} {} {}", row.line, row.column, row.reason));
    }
    return lines;
  }
  // Whether a required question keeps the last mapping from publishing.
  bool IsHeldBack() const { return !ParseMapping(mapping_, "m.toml")->CheckAnswered("m.toml").ok(); }
  Lines Refusals() const { return Listed(survey_.refusals); }
  Lines Warnings() const { return Listed(survey_.odd); }

  const std::string folder_ = fmt::format("{}symbolon-exports-{}/", ::testing::TempDir(), getpid());
  const std::string file_ = folder_ + "table";
  bool lists_all_ = false;  // also the questions about the record type and unused columns
  std::string mapping_;
  StoredMappings remembered_;
  Survey survey_;
};

}  // namespace symbolon::office
