// The work queue, and what clerks, approvers and supervisors see when they open a task.

#include "client/files.h"
#include "office/vault/audit/log_export.h"
#include "office/vault/audit/log_search.h"
#include "office/vault/log/repeated_readings.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class BackOffice : public Life {
 protected:
  BackOffice() { UseNewSharedVault(); }

  template <typename Operation>
  auto As(const std::string& clerk, const Operation& request) {
    return vault_->server().Call(Principal::Person(vault_->Member(clerk), Channel::kDesk), request);
  }
  std::vector<std::string> Statuses(const std::string& clerk) {
    const auto queue = As(clerk, ListQueue()).value();
    std::vector<std::string> all(queue.rows.size());
    std::ranges::transform(queue.rows, all.begin(), &TaskRow::status);
    return all;
  }
  void AddHead() {
    vault_->Do(
        AddClerk{"head", "supervisor", [](auto&&...) { return std::string("the words of the head"); }});
  }

  // Returns what the auditor finds about the clerk and a record, the oldest line first.
  std::vector<std::string> Readings(const std::string& clerk, RecordId id) {
    const auto log = As("auditor", ShowLog{id, clerk}).value();
    std::vector<std::string> all(log.lines.size());
    std::ranges::transform(log.lines, all.begin(),
                           [](const LogEntry& one) { return one.line.act + ":" + one.line.detail; });
    return all;
  }
};

TEST_F(BackOffice, AnOverrideIsOneTaskAndItsApproverSeesTheForgedRecord) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  vault_->Do(SetApprovalRule{"publish"});
  AddRecord again = Form(birth_.Again());
  again.check = true;
  EXPECT_EQ(As("asker", again)->against.value().number_as_registered, birth_.number());
  again.check = false;
  again.decide = "valid";
  EXPECT_EQ(ReasonOf(As("asker", again).status()), "approval_needed");
  EXPECT_EQ(Statuses("asker"), std::vector<std::string>{"asked"});
  const TaskRow row = As("clerk-N", ListQueue())->rows.at(0);
  EXPECT_EQ(row.names.at("family_name"), birth_.values.at("family_name"));
  const FormCheck check = As("clerk-N", ShowRequest{row.id})->check.value();
  EXPECT_EQ(check.against.value().number_as_registered, birth_.number());
  EXPECT_TRUE(check.objections.value().ends_with("fraud)"));
}

TEST_F(BackOffice, AnApproverSeesThatThePersonMayBeRegisteredTwice) {
  Add(birth_);
  vault_->Do(SetApprovalRule{"publish"});
  EXPECT_EQ(ReasonOf(As("asker", Form(birth_.Again())).status()), "approval_needed");
  const FormCheck check =
      As("clerk-N", ShowRequest{As("clerk-N", ListQueue())->rows.at(0).id})->check.value();
  EXPECT_EQ(check.against.value().number_as_registered, birth_.number());
}

TEST_F(BackOffice, ARestrictedRecordIsInNoOtherOfficesRowsOrCounts) {
  AddHead();
  const auto seen_by_others = [&] {
    const Principal visitor = Principal::Person(vault_->Member("head"), Channel::kDesk).ForOffice(kNorth);
    return Json{Encode(*As("clerk-S", ListQueue())), Encode(*As("head", ListQueue())),
                Encode(vault_->server().Call(visitor, ListQueue{.without_imports = true}).value()),
                Encode(*As("head", ShowOverview{.by_backlog = true}))};
  };
  vault_->Do(Form(birth_.Again()), kSouth);
  const Json before = seen_by_others();
  for (const Paper& paper : {birth_, birth_.Death()}) {
    AddRecord hidden = Form(paper);
    hidden.restricted = true;
    Do(hidden);
  }
  vault_->Do(SetApprovalRule{"correct"});
  EXPECT_FALSE(As("asker", CorrectRecord{The(birth_), {"birth_place=Nan"}}).ok());
  EXPECT_EQ(Statuses("clerk-N"),
            (std::vector<std::string>{"to_approve", "to_compare", "duplicate", "print", "to_review"}));
  EXPECT_EQ(seen_by_others(), before);
}

TEST_F(BackOffice, NamesakesComeByBirthWithTheirStatusAndCountForTheWholeAgency) {
  std::vector<Paper> namesakes;
  namesakes.reserve(70);
  for (int i = 0; i < 70; ++i)
    namesakes.push_back(birth_.Again().With({{"birth_date", fmt::format("{}-03-04", 1950 + i * 37 % 70)}}));
  Do(PublishTable{Table(namesakes)});
  Do(SuspendRecord{The(namesakes[0])}, "death");
  FindRecords search{{.words = {birth_.values.at("family_name")}}};
  search.by_birth = true;
  const auto first = Do(search);
  search.after = first.next.value();
  const auto second = Do(search);
  EXPECT_EQ(first.records.back().attributes.at("birth_date"), "1970-03-04");
  EXPECT_EQ(second.records.front().attributes.at("birth_date"), "1969-03-04");
  EXPECT_TRUE(second.records.back().suspended);
  EXPECT_EQ(As("clerk-N", ListQueue{"print", 3})->rows.size(), 9U);

  AddHead();
  const auto offices = As("head", ShowOverview{.by_backlog = true})->offices;
  EXPECT_EQ(offices.at(0).code, "");
  EXPECT_EQ(offices[0].backlog.to_print, 69U);
  EXPECT_EQ(offices[0].registrations.back(), 70U);
  EXPECT_EQ(offices.at(1).code, kNorth);
}

TEST_F(BackOffice, TheOverviewCountsWhatItsUserFindsWaiting) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  EXPECT_FALSE(Do(Form(birth_.Again())).ok);
  Add(Add(Paper()).Again());
  const auto offices = vault_->Do(ShowOverview()).offices;
  ASSERT_EQ(offices.at(1).code, kNorth);
  for (const ShowOverview::Backlog& waits : {offices[0].backlog, offices[1].backlog})
    EXPECT_EQ((std::vector{waits.refused, waits.duplicates, waits.to_print}),
              (std::vector<uint64_t>{1, 1, 2}));
}

TEST_F(BackOffice, ListsSayWhoHasSeenANameButOpenNothingAndMakeNobodyUnusual) {
  using Lines = std::vector<std::string>;
  const Entry hidden = vault_->Publish({.restricted = true});
  const Entry twin = vault_->Publish(hidden.Twin());
  const Entry death = vault_->Publish(hidden.Twin("death"));
  vault_->Do(SetApprovalRule{"revoke"});
  EXPECT_EQ(ReasonOf(As("asker", RevokeRecords{{{.id = {hidden.id}}, true}}).status()), "approval_needed");
  ASSERT_TRUE(As("clerk-N", ListQueue()).ok());
  ASSERT_TRUE(As("clerk-N", ListRequests()).ok());
  const uint64_t duplicate = As("clerk-N", ListCases())->cases.at(0).id;
  ASSERT_TRUE(As("clerk-N", ShowRecord{{.id = {twin.id}}, false, false, /*linked=*/true}).ok());
  ASSERT_TRUE(As("clerk-N", ListNotices()).ok());
  EXPECT_EQ(Readings("clerk-N", hidden.id),
            (Lines{"list:tasks queue", "list:clerk requests", "list:records cases", "list:records show"}));
  EXPECT_EQ(Readings("clerk-N", death.id).back(), "list:notices list");
  EXPECT_EQ(Readings("clerk-N", twin.id).back(), "view:");
  ASSERT_TRUE(As("clerk-N", ShowCase{duplicate}).ok());
  EXPECT_EQ(Readings("clerk-N", hidden.id).back(), "view:");

  Do(PublishTable{Table(std::vector<Paper>(20))});
  const std::vector<TaskRow> rows = As("clerk-N", ListQueue{"print"})->rows;
  EXPECT_TRUE(As("auditor", ListUnusualDays())->unusual.empty());
  for (const TaskRow& row : rows) ASSERT_TRUE(As("clerk-N", ShowRecord{{.id = {row.record}}}).ok());
  EXPECT_EQ(As("auditor", ListUnusualDays())->unusual.at(0).act, "view");
}

TEST_F(BackOffice, ADeskLogsARepeatedReadingOnceAnHourAndReadingsDisplaceNoChange) {
  using Lines = std::vector<std::string>;
  constexpr uint64_t kHourMs = 3'600'000;
  const Entry entry = vault_->Publish({});
  const uint64_t day = NowMs() / (24 * kHourMs);
  const ShowRecord show{{.id = {entry.id}}};
  Entry later;
  for (int visit = 0; visit < 3; ++visit) {
    if (visit == 2) later = vault_->Publish({});
    ASSERT_TRUE(As("clerk-N", ListQueue()).ok());
    ASSERT_TRUE(As("clerk-N", FindRecords{{.words = {entry.family}}}).ok());
    ASSERT_TRUE(As("clerk-N", show).ok());
    ASSERT_TRUE(As("clerk-S", show).ok());
    ASSERT_TRUE(
        vault_->command().Call(Principal::Person(vault_->Member("asker"), Channel::kTerminal), show).ok());
  }
  if (NowMs() / (24 * kHourMs) != day) GTEST_SKIP() << "each day gets its own lines";
  EXPECT_EQ(Readings("clerk-N", entry.id),
            (Lines{"list:tasks queue", "search:", "view:", "search:", "search:"}));
  EXPECT_EQ(Readings("clerk-N", later.id), Lines{"list:tasks queue"});
  EXPECT_EQ(Readings("clerk-S", entry.id), Lines{"view:"});
  EXPECT_EQ(Readings("asker", entry.id).size(), 3U) << "each command is logged";

  const auto vault = vault_->Open();
  const office::OfficeLog::As as(vault->log(), {vault_->Member("clerk-S")});
  ASSERT_TRUE(NoteReadingOnce(*vault, office::Act::kView, {entry.id}, "", NowMs() + kHourMs + 1).ok());
  EXPECT_EQ(Readings("clerk-S", entry.id).size(), 2U);
  ASSERT_TRUE(vault->log().Note({office::Act::kWithdraw}).ok());
  ASSERT_TRUE(As("clerk-S", show).ok());
  EXPECT_EQ(Readings("clerk-S", entry.id).size(), 3U) << "the id may be another record's now";

  const auto history = SearchLog(*vault, {.record = entry.id, .most = 2, .limits_readings_apart = true});
  ASSERT_EQ(history->size(), 3U);
  EXPECT_EQ(history->back().act, "publish");
}

TEST_F(BackOffice, ImportsAreNoTasksAndAllPagesCountTheSame) {
  vault_->Do(Form(Paper()), kSouth);
  const Paper imported;
  Export(imported);
  for (int i = 0; i < 21; ++i) vault_->Publish({});
  Do(PublishTable{Table(std::vector<Paper>(5))});
  Do(CorrectRecord{The(imported), {"birth_place=Nan"}});
  const auto figures = [&] {
    const ShowOverview::Backlog all = As("head-N", ShowOverview{.by_backlog = true})->offices.at(0).backlog;
    const auto button = As("clerk-N", SummarizeTasks{true})->to_print;
    return std::vector{As("clerk-N", CountQueue{true})->counts.back().count,
                       As("clerk-N", ListQueue{"", 0, true})->counts.back().count, button ? button->count : 0,
                       all.to_print - all.to_print_imported};
  };
  EXPECT_EQ(figures(), std::vector<uint64_t>(4, 22));
  EXPECT_EQ(As("clerk-N", ListQueue{"print", 1, true})->rows.size(), 2U);
  EXPECT_EQ(Do(ListTasks()).to_print.value().count, 27U) << "a job finds what it did before";

  const std::string item = As("clerk-N", SummarizeTasks{true})->to_print.value().item;
  EXPECT_EQ(As("clerk-N", ListTasks{{.dismiss = {item}}})->to_print.value().count, 5U);
  EXPECT_EQ(figures(), std::vector<uint64_t>(4, 0));
  EXPECT_EQ(vault_->Do(SummarizeTasks{true}).to_print.value().count, 1U) << "another office's task stays";
}

TEST_F(BackOffice, NobodyApprovesTheResetOfTheirOwnPassphrase) {
  const ApproveRequest approval{As("head-N", ManageClerk{"reset", "clerk-N"})->request, true};
  EXPECT_EQ(ReasonOf(As("clerk-N", approval).status()), "own_passphrase");
  EXPECT_TRUE(As("asker", approval)->second_part);
}

TEST_F(Life, ACorrectionTakesThaiYears) {
  Do(CorrectRecord{The(Add(birth_)), {"birth_date=2567-01-13"}});
  EXPECT_EQ(Value(birth_, "birth_date"), "2024-01-13");
}

WALK(CountQueue, kManageOffice, Reach::kAll) {
  if (step.Call({})) {
    EXPECT_TRUE(step.lines().empty()) << "pages poll this";
  }
}

WALK(ListQueue, kManageOffice, Reach::kAll, kOwnVault) {
  const std::string number = step.record().number;
  if (step.Call({"print"}) && !step.caller.code.empty()) {
    EXPECT_EQ(step.Shows(number), step.owns());
  }
}

WALK(CheckCorrection, kManageOffice, Reach::kOwner) {
  if (step.Call({step.Selector(), {"birth_place=Nan"}})) step.Expect({{"attributes/birth_place", "Nan"}});
}

}  // namespace
}  // namespace symbolon::app::walk
