// What the task list and the check of a table show of stored records, and what a shared vault logs of it.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class LoggedLists : public SmallOffice {
 protected:
  void SetUp() override {
    UseNewVault();
    AddOffices("N,North,\nN1,Hill town,N\nS1,Harbour,\n");
    office_ = "N1";
  }
  // Returns the numbers in each line that the log has gained about a list since the last call, as in "(7 8)(9)".
  std::string NewlyListed() {
    const std::vector<LogEntry> lines = vault_->Do(ShowLog{.act = "list"}).lines;
    std::string text;
    for (; seen_ < lines.size(); ++seen_) text += "(" + absl::StrJoin(lines[seen_].numbers, " ") + ")";
    return text;
  }

  size_t seen_ = 0;
};

TEST_F(LoggedLists, TheTaskListLogsItsRecordsAndTheSummaryHasNone) {
  Add(birth_);
  office_ = "S1";
  const Paper second = Add(birth_.Again());
  const std::string family = birth_.values.at("family_name");
  NewlyListed();
  EXPECT_TRUE(Says(Do(ListTasks()), {{"duplicates/0/records/0/office/code", "N1"},
                                     {"duplicates/0/records/0/attributes/family_name", family},
                                     {"duplicates/0/records/1/office/code", "S1"},
                                     {"duplicates/0/records/1/attributes/family_name", family},
                                     {"duplicates/1", nullptr}}));
  EXPECT_EQ(NewlyListed(), fmt::format("({} {})", birth_.number(), second.number()));
  Hire("sam", "S1");
  const Principal sam = Principal::Person(vault_->Member("sam"), Channel::kDesk);
  const Json summary = Encode(vault_->server().Call(sam, SummarizeTasks()).value());
  EXPECT_TRUE(Says(summary, {{"duplicate_count", 1}, {"to_print/count", 1}}));
  for (const std::string& secret : {family, birth_.number()})
    EXPECT_EQ(summary.dump().find(secret), std::string::npos);
  EXPECT_EQ(NewlyListed(), "");
}

TEST_F(LoggedLists, ACheckLogsTheStoredRecordsThatItShows) {
  const Paper other = Paper().With({{"birth_place", "Nan"}});
  Publish({birth_.With({{"birth_place", "Nan"}}), other});
  const TableRequest moved = Rows({birth_.With({{"birth_place", "Tak"}}), other}, "", {.correct = true});
  NewlyListed();
  EXPECT_TRUE(
      Says(Do(CheckTable{moved}), {{"corrections/0/before/birth_place", "Nan"}, {"corrections/1", nullptr}}));
  EXPECT_EQ(NewlyListed(), "(" + birth_.number() + ")");
  EXPECT_TRUE(vault_->Do(CheckTable{moved}, "S1").corrections.empty());
  EXPECT_EQ(Do(PublishTable{moved}).corrected, 1U);
  EXPECT_EQ(NewlyListed(), "");
  EXPECT_TRUE(Says(vault_->Do(CheckTable{Rows({other.Again()})}, "S1"),
                   {{"twice/0/other_number", "N1:" + other.number()}, {"twice/1", nullptr}}));
  EXPECT_EQ(NewlyListed(), "(" + other.number() + ")");
}

TEST_F(LoggedLists, AClerkOfAHigherOfficeIsNotToldOfARestrictedRecord) {
  const AttestationNumber open = AttestationOf(Add(birth_)), hidden = AttestationOf(AddRestricted({}));
  Hire("pia", "N");
  EXPECT_EQ(Do(ListTasks()).to_print.value().attestations, fmt::format("{}-{}", open, hidden));
  EXPECT_EQ(AsClerk("pia", ListTasks()).value().to_print.value().attestations, fmt::format("{}", open));
}

}  // namespace
}  // namespace symbolon::app::walk
