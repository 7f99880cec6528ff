// The work queue, and what clerks, approvers and supervisors see when they open a task.

#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class BackOffice : public Life {
 protected:
  BackOffice() { vault_ = &own_; }

  template <typename Operation>
  auto As(const std::string& clerk, const Operation& request) {
    return own_.server().Call(Principal::Person(own_.Member(clerk), Channel::kDesk), request);
  }
  std::vector<std::string> Statuses(const std::string& clerk) {
    const auto queue = As(clerk, ListQueue()).value();
    std::vector<std::string> all(queue.rows.size());
    std::ranges::transform(queue.rows, all.begin(), &TaskRow::status);
    return all;
  }
  void AddHead() {
    own_.Do(AddClerk{"head", "supervisor", [](auto&&...) { return std::string("the words of the head"); }});
  }

  SharedVault own_;
};

TEST_F(BackOffice, AnOverrideIsOneTaskAndItsApproverSeesTheForgedRecord) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  own_.Do(SetApprovalRule{"publish"});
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
  own_.Do(SetApprovalRule{"publish"});
  EXPECT_EQ(ReasonOf(As("asker", Form(birth_.Again())).status()), "approval_needed");
  const FormCheck check =
      As("clerk-N", ShowRequest{As("clerk-N", ListQueue())->rows.at(0).id})->check.value();
  EXPECT_EQ(check.against.value().number_as_registered, birth_.number());
}

TEST_F(BackOffice, ARestrictedRecordIsInNoOtherOfficesRowsOrCounts) {
  AddHead();
  const auto seen_by_others = [&] {
    return Json{Encode(*As("clerk-S", ListQueue())), Encode(*As("head", ListQueue())),
                Encode(*As("head", ShowOverview{.by_backlog = true}))};
  };
  own_.Do(Form(birth_.Again()), kSouth);
  const Json before = seen_by_others();
  for (const Paper& paper : {birth_, birth_.Death()}) {
    AddRecord hidden = Form(paper);
    hidden.restricted = true;
    Do(hidden);
  }
  own_.Do(SetApprovalRule{"correct"});
  EXPECT_FALSE(As("asker", CorrectRecord{The(birth_), {"birth_place=Nan"}}).ok());
  EXPECT_EQ(Statuses("clerk-N"),
            (std::vector<std::string>{"to_approve", "to_compare", "duplicate", "print", "print"}));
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
  const auto offices = own_.Do(ShowOverview()).offices;
  ASSERT_EQ(offices.at(1).code, kNorth);
  for (const ShowOverview::Backlog& waits : {offices[0].backlog, offices[1].backlog})
    EXPECT_EQ((std::vector{waits.refused, waits.duplicates, waits.to_print}),
              (std::vector<uint64_t>{1, 1, 2}));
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

TEST_F(Life, LinkedRecordsShowNoAdoptionToAnotherOffice) {
  const Paper passport = Add(Add(birth_).Passport());
  Do(CorrectRecord{The(birth_), {"family_name=" + NewName()}, {}, true});
  for (const Paper& paper : {birth_, passport}) {
    const ShowRecord show{{.attestation = {Show(paper).attestation_number.value()}}, false, false, true};
    EXPECT_EQ(Do(show).linked->size(), 1U);
    EXPECT_EQ(vault_->Do(show, kSouth).linked->size(), 0U);
  }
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
