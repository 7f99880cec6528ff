// When a request for approval lapses, and what its approver, its author and whoever ends it are told.

#include <gmock/gmock.h>

#include <functional>
#include <string>
#include <vector>

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

using testing::AllOf;
using testing::IsEmpty;
using testing::Not;

// The cases share a vault with the usual offices and staff. A rule holds only while somebody asks.
class Lapse : public SmallOffice {
 protected:
  using Texts = std::vector<std::string>;

  void SetUp() override {
    static const auto kCommon = [this] {
      UseNewSharedVault();
      return std::pair(vault_, vault_->profile());
    }();
    vault_ = kCommon.first;
    vault_->UseProfile(kCommon.second);
    office_ = kNorth;
    Add(child_);
  }

  Principal Clerk(const std::string& name, Channel channel = Channel::kDesk) {
    return Principal::Person(vault_->Member(name), channel);
  }
  Principal Token(const std::string& name = "token-N") {
    return Principal::NamedToken(vault_->Member(name), {"approve", "correct", "revoke", "publish"});
  }
  // A server queues its changes, and a command does not. Both add their warnings to `warned_`.
  template <typename Operation>
  auto Call(const Principal& caller, const Operation& request, const std::string& ground = "") {
    Application& application = caller.channel() == Channel::kTerminal ? vault_->command() : vault_->server();
    return application.Call(caller, request,
                            {.why = {ground}, .warn = [this](const std::string& text) { warned_ += text; }});
  }
  template <typename Operation>
  std::string WarningsOf(const Operation& request, const std::string& ground = "") {
    warned_.clear();
    EXPECT_EQ(Call(Principal::SystemUser(Channel::kTerminal).ForOffice(office_), request, ground).status(),
              absl::OkStatus());
    return warned_;
  }
  // Calls as a page does, and returns the remarks, such as "will_lapse 6". The reason of an error comes last.
  template <typename Operation>
  Texts OnPage(const std::string& name, const Operation& request, bool keeps_requests = true,
               const std::string& ground = "") {
    Texts heard;
    CallOptions options{.why = {ground}, .keeps_requests = keeps_requests};
    options.remark = [&](const RequestRemark& one) { heard.push_back(Remark(one.fate, one.request)); };
    const absl::Status status = vault_->server().Call(Clerk(name), request, options).status();
    if (!status.ok()) heard.push_back(ReasonOf(status).empty() ? status.ToString() : ReasonOf(status));
    return heard;
  }
  static std::string Remark(const std::string& fate, uint64_t request) {
    return fmt::format("{} {}", fate, request);
  }
  // The page is asked, and nothing lapses. After its yes, it hears that the request has lapsed.
  template <typename Operation>
  void ExpectQuestion(const std::string& name, const Operation& act, uint64_t request,
                      const std::string& fate = "will_lapse") {
    EXPECT_EQ(OnPage(name, act), (Texts{Remark(fate, request), "ends_requests"}));
    EXPECT_TRUE(Waits(request));
    EXPECT_EQ(OnPage(name, act, /*keeps_requests=*/false), Texts{Remark("lapsed", request)});
    EXPECT_FALSE(Waits(request));
  }

  template <typename Operation>
  uint64_t Ask(const std::string& act, const Operation& request, const std::string& asker = "asker",
               const std::string& ground = "") {
    vault_->Do(SetApprovalRule{act});
    refusal_ = Call(Clerk(asker), request, ground).status();
    EXPECT_EQ(ReasonOf(refusal_), "approval_needed") << refusal_;
    vault_->Do(SetApprovalRule{.act = act, .off = true});
    return vault_->Do(ListRequests()).requests.back().request;
  }
  CorrectRecord Setting(const Texts& values) const { return {The(child_), values}; }
  uint64_t AskToMend() { return Ask("correct", Setting({"family_name=Wongsaa"})); }
  bool Waits(uint64_t request) {
    return std::ranges::count(vault_->Do(ListRequests()).requests, request, &RequestView::request) > 0;
  }
  absl::Status Approve(uint64_t request) {
    return Call(Clerk("clerk-N"), ApproveRequest{request, true}).status();
  }
  LapsedView LapsedFor(const std::string& asker, uint64_t request) {
    const std::vector<LapsedView> all = Call(Clerk(asker), ListRequests()).value().lapsed;
    const auto found = std::ranges::find(all, request, &LapsedView::request);
    return all.at(found - all.begin());
  }
  TaskRow RowFor(const std::string& asker, uint64_t request) {
    const std::vector<TaskRow> all = Call(Clerk(asker), ListQueue{"approval"}).value().rows;
    return all.at(std::ranges::find(all, request, &TaskRow::id) - all.begin());
  }
  PublishTable Misspelling(const std::string& name) {
    return {Table({child_.With({{"family_name", name}})})};
  }
  UndoPublication UndoingMisspelling(const TableReport& report) {
    const TableRequest earlier = Table({child_});
    return {report.publication.value(), earlier.file, earlier.mapping, false, false, true};
  }

  // The approver has opened the request before the act.
  void ExpectOvertakenBy(const std::function<void()>& act, uint64_t request) {
    EXPECT_TRUE(Call(Clerk("clerk-N"), ShowRequest{request}).ok());
    warned_.clear();
    act();
    EXPECT_THAT(warned_, AllOf(HasSubstr(fmt::format("request {} ", request)), HasSubstr("lapsed")));
    const std::string name = Value(child_, "family_name");
    for (const Principal& approver : {Clerk("clerk-N"), Clerk("clerk-N", Channel::kTerminal), Token()}) {
      const absl::Status refused = Call(approver, ApproveRequest{request, true}).status();
      EXPECT_EQ(ReasonOf(refused), "values_changed");
      EXPECT_THAT(std::string(refused.message()), HasSubstr("its record was corrected"));
    }
    EXPECT_EQ(Value(child_, "family_name"), name);
    EXPECT_EQ(LapsedFor("asker", request).why, "values_changed");
  }

  const Paper child_ = birth_.With({{"family_name", "Wongsa"}});
  std::string warned_;
  absl::Status refusal_;
};

TEST_F(Lapse, AnOlderRequestDoesNotPutTheBirthNameBackAfterAnAdoption) {
  const uint64_t mend = AskToMend();
  CorrectRecord adoption = Setting({"family_name=Srisuk", "mother_family_name=Srisuk"});
  adoption.adoption = true;
  const uint64_t adopt = Ask("correct", adoption, "head-N");
  EXPECT_EQ(Approve(adopt), absl::OkStatus());
  EXPECT_FALSE(Approve(mend).ok());
  EXPECT_EQ(Value(child_, "family_name"), "Srisuk");
}

TEST_F(Lapse, AnAdoptionLapsesLikeAnyCorrection) {
  CorrectRecord adoption = Setting({"family_name=Srisuk"});
  adoption.unlinked = true;
  ExpectOvertakenBy([&] { WarningsOf(Setting({"family_name=Wongsaa"})); }, Ask("correct", adoption));
}

TEST_F(Lapse, ATableAndItsUndoingEachOvertakeARequest) {
  TableReport report;
  const Principal job = Principal::SystemUser(Channel::kTerminal).ForOffice(kNorth);
  ExpectOvertakenBy([&] { report = Call(job, Misspelling("Wongsah")).value(); }, AskToMend());
  ExpectOvertakenBy([&] { WarningsOf(UndoingMisspelling(report)); }, AskToMend());
  EXPECT_EQ(Value(child_, "family_name"), "Wongsa");
}

TEST_F(Lapse, TheServiceOvertakesARequestAndHearsNoClerksName) {
  CorrectRecord correction{{{.attestation = {AttestationOf(child_)}}}};
  correction.repeatable = true;
  correction.attributes = {{"family_name", "Srisuk"}};
  const auto act = [&] {
    EXPECT_EQ(Call(Token(), correction).status(), absl::OkStatus());
    EXPECT_THAT(warned_, Not(HasSubstr("asker")));
  };
  ExpectOvertakenBy(act, AskToMend());
}

TEST_F(Lapse, NobodyRevokesOrErasesAVersionThatTheRequestHasNotShown) {
  ExpectOvertakenBy([&] { WarningsOf(Setting({"birth_date=2024-08-03"})); },
                    Ask("revoke", RevokeRecords{The(child_)}, "asker", "error"));
  const uint64_t erasure = Ask("erase", EraseRecords{The(child_)});
  ExpectOvertakenBy([&] { WarningsOf(Setting({"birth_date=2024-08-04"})); }, erasure);
  EXPECT_EQ(Status(child_), "valid");
  EXPECT_EQ(RowFor("asker", erasure).status, "lapsed");
}

TEST_F(Lapse, ARequestToSuspendFollowsItsRecordUntilThatIsReinstated) {
  const uint64_t follows = Ask("suspend", SuspendRecord{The(child_)}, "asker", "fraud");
  EXPECT_THAT(OnPage("head-N", Setting({"given_name=Malee"})), IsEmpty());
  EXPECT_EQ(Approve(follows), absl::OkStatus());
  EXPECT_EQ(Status(child_), "suspended");
  const uint64_t lapses = Ask("suspend", SuspendRecord{The(child_)}, "asker", "lost");
  Do(ReinstateRecord{The(child_)});
  EXPECT_EQ(ReasonOf(Approve(lapses)), "record_changed");
  EXPECT_EQ(Status(child_), "valid");
}

TEST_F(Lapse, AJobCanStillRejectARequestThatWasOvertaken) {
  const uint64_t request = AskToMend();
  Do(Setting({"family_name=Srisuk"}));
  EXPECT_EQ(ReasonOf(Call(Clerk("clerk-N"), RejectRequest{request}).status()), "values_changed");
  EXPECT_EQ(Call(Token(), RejectRequest{request}).status(), absl::OkStatus());
  EXPECT_THAT(warned_, HasSubstr("it has lapsed"));
}

TEST_F(Lapse, OnlyThoseWhoSawARequestLearnWhyItHasLapsed) {
  const uint64_t request = AskToMend();
  Do(RestrictRecord{Select(child_)});
  const auto told = [&](const std::string& name) {
    return std::string(Call(Clerk(name), ApproveRequest{request, true}).status().message());
  };
  EXPECT_THAT(told("clerk-N"), HasSubstr("its record was restricted"));
  for (const char* const name : {"chief", "clerk-S"}) EXPECT_THAT(told(name), Not(HasSubstr("because")));
}

TEST_F(Lapse, HidingARecordAsksFirstAndItsAuthorStillFindsTheRecord) {
  const uint64_t request = AskToMend();
  ExpectQuestion("clerk-N", RestrictRecord{Select(child_)}, request);
  Do(ReissueRecord{The(child_)});
  const Json record = {{"number", child_.number()}, {"attestation_number", AttestationOf(child_)}};
  EXPECT_TRUE(Says(Encode(RowFor("asker", request)), record));
  EXPECT_TRUE(Says(Encode(RowFor("asker", request)), {{"status", "lapsed"}, {"why", "record_restricted"}}));
  EXPECT_TRUE(Says(Encode(LapsedFor("asker", request).records.at(0)), record));
  EXPECT_TRUE(Says(Encode(Call(Clerk("asker"), ListTasks()).value().lapsed.at(0).records.at(0)), record));
}

TEST_F(Lapse, ARecordThatIsHiddenFromTheAuthorOrErasedIsNotNamed) {
  const uint64_t hidden = Ask("revoke", RevokeRecords{The(child_)}, "chief", "fraud");
  EXPECT_EQ(OnPage("clerk-N", RestrictRecord{Select(child_)}), (Texts{"will_lapse 0", "ends_requests"}));
  EXPECT_TRUE(Call(Clerk("clerk-N", Channel::kTerminal), RestrictRecord{Select(child_)}).ok());
  EXPECT_THAT(warned_, AllOf(HasSubstr("another office's request"), Not(HasSubstr("chief"))));
  EXPECT_THAT(LapsedFor("chief", hidden).records, IsEmpty());
  EXPECT_TRUE(Says(Encode(RowFor("chief", hidden)), {{"number", ""}, {"attestation_number", nullptr}}));

  const uint64_t erased = AskToMend();
  ExpectQuestion("clerk-N", EraseRecords{The(child_)}, erased);
  EXPECT_THAT(LapsedFor("asker", erased).records, IsEmpty());
  EXPECT_TRUE(Says(Encode(RowFor("asker", erased)), {{"number", ""}, {"attestation_number", nullptr}}));
}

TEST_F(Lapse, ChangesOfARecordAskFirst) {
  ExpectQuestion("clerk-N", Setting({"family_name=Srisuk"}), AskToMend());
  ExpectQuestion("clerk-N", ReissueRecord{The(child_)},
                 Ask("export", ExportRecord{Select(child_), vault_->PathOf("export")}));
  ExpectQuestion("clerk-N", SuspendRecord{The(child_)}, Ask("suspend", SuspendRecord{The(child_)}));
  ExpectQuestion("clerk-N", ReinstateRecord{The(child_)}, Ask("reinstate", ReinstateRecord{The(child_)}));
  ExpectQuestion("clerk-N", RevokeRecords{The(child_)}, AskToMend());
}

TEST_F(Lapse, ATableAndAnUndoAskFirst) {
  const TableReport first = Do(Misspelling("Wongsah"));
  ExpectQuestion("clerk-N", UndoingMisspelling(first), AskToMend(), "may_lapse");
  ExpectQuestion("clerk-N", Misspelling("Wongsar"), AskToMend(), "may_lapse");
}

TEST_F(Lapse, AnApprovalAsksAboutOtherRequestsButAMereRequestDoesNot) {
  const uint64_t mend = AskToMend();
  vault_->Do(SetApprovalRule{"revoke"});
  EXPECT_EQ(OnPage("head-N", RevokeRecords{The(child_)}), Texts{"approval_needed"});
  ExpectQuestion("clerk-N", ApproveRequest{Ask("revoke", RevokeRecords{The(child_)}, "head-N"), true}, mend);
}

TEST_F(Lapse, ReplacingASurvivorAsksFirst) {
  const Paper copy = Add(child_.Again());
  const uint64_t request = Ask("revoke", RevokeDuplicates{The(copy), AttestationOf(child_)});
  ExpectQuestion("clerk-N", ReissueRecord{The(child_)}, request);
}

TEST_F(Lapse, AJobThatClosesACaseHearsOfItsRequest) {
  Add(child_.Again());
  const uint64_t id = Do(ListCases()).cases.at(0).id;
  const uint64_t request = Ask("revoke", DecideCase{id, "one-person", AttestationOf(child_)});
  EXPECT_THAT(
      WarningsOf(DecideCase{id, "two-people"}),
      AllOf(HasSubstr(fmt::format("request {} of asker", request)), HasSubstr("its case was closed")));
}

TEST_F(Lapse, ChangesOfTheStaffSaySoAndAskFirst) {
  Hire("leaver", kNorth);
  const auto ask = [&] { return Ask("correct", Setting({"family_name=Wongsaa"}), "leaver"); };
  const uint64_t request = ask();
  EXPECT_THAT(WarningsOf(SetClerkPassphrase{"leaver", Passphrase}),
              HasSubstr(fmt::format("request {} of leaver", request)));
  ExpectQuestion("leaver", ChangeOwnPassphrase{*Passphrase(), "some other words for this test"}, ask());
  const uint64_t reset = Call(Clerk("head-N"), ManageClerk{"reset", "leaver"}).value().request.value();
  ExpectQuestion("clerk-N", ApproveRequest{reset, true}, ask());
  ExpectQuestion("head-N", ManageClerk{"remove", "leaver"}, ask());
}

TEST_F(Lapse, AHandOverAlsoEndsARequestThatHasFollowedItsRecord) {
  const uint64_t request = Ask("suspend", SuspendRecord{The(child_)});
  Do(ReissueRecord{The(child_)});
  vault_->Do(HandOverRecords{.to = kSouth, .records = {.attestation = {AttestationOf(child_)}}, .yes = true});
  EXPECT_EQ(LapsedFor("asker", request).why, "record_handed_over");
}

TEST_F(Lapse, ARestoreNamesTheRequestsOfItsBackup) {
  UseNewVault();
  DemandApproval("correct");
  Add(child_);
  EXPECT_FALSE(AsClerk("ana", Setting({"family_name=Wongsaa"})).ok());
  const uint64_t request = OnlyRequest().request;
  Restore(BackUp());
  EXPECT_THAT(WarningsOf(FinishRestore()), HasSubstr(fmt::format("the vault was restored: {}.", request)));
}

TEST_F(Lapse, ARequestThatNoOtherClerkCanApproveSaysSoAndNamesTheWayOut) {
  vault_->Do(SetOffices{vault_->Write("offices.csv", "code,name,parent\nW,West,\n")});
  Hire("alone", office_ = "W");
  const Paper open = Add(Paper()), hidden = AddRestricted(Paper());
  Ask("revoke", RevokeRecords{The(open)}, "alone");  // The clerk of the whole state can approve this.
  EXPECT_THAT(std::string(refusal_.message()), Not(HasSubstr("No other clerk")));
  const uint64_t request = Ask("revoke", RevokeRecords{The(hidden)}, "alone");
  EXPECT_THAT(std::string(refusal_.message()),
              AllOf(HasSubstr(fmt::format("No other clerk can approve request {}", request)),
                    HasSubstr("symbolon clerk add NAME --office W")));
  vault_->Do(SetApprovalRule{"revoke"});
  EXPECT_EQ(OnPage("alone", RevokeRecords{The(hidden)}),
            (Texts{Remark("no_approver", request), "approval_needed"}));
  vault_->Do(SetApprovalRule{.act = "revoke", .off = true});
  EXPECT_EQ(Call(Clerk("alone"), ShowRequest{request}).value().lacks_approver, true);

  Hire("second", "W");
  EXPECT_FALSE(Call(Clerk("alone"), ShowRequest{request}).value().lacks_approver.has_value());
  EXPECT_EQ(Call(Clerk("second"), ApproveRequest{request, true}).status(), absl::OkStatus());
}

TEST_F(Lapse, ACorrectionOvertakesARequestOnPostgres) {
  UseNewSharedVault();
  MoveToPostgres();
  vault_->UseProfile(vault_->profile());
  Add(child_);
  ExpectQuestion("clerk-N", Setting({"family_name=Wongsah"}), AskToMend());
  ExpectOvertakenBy([&] { WarningsOf(Setting({"family_name=Srisuk"})); }, AskToMend());
}

}  // namespace
}  // namespace symbolon::app::walk
