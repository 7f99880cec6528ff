// What the clerks and tokens of a shared vault learn of other offices' records.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class OtherOffices : public SmallOffice {
 protected:
  void SetUp() override { UseNewSharedVault(); }

  Principal Clerk(const std::string& name, Channel channel = Channel::kDesk) {
    return Principal::Person(vault_->Member(name), channel);
  }
  template <typename Operation>
  auto As(const Principal& caller, const Operation& request, const office::Why& why = {}) {
    return vault_->command().Call(caller, request, {.why = why});
  }
  // Returns the lines about changes, without what differs between any two records.
  static Json Comparable(const std::vector<LogEntry>& entries) {
    Json lines = Json::array();
    for (const LogEntry& entry : entries) {
      if (entry.line.is_reading() || entry.line.act.ends_with("restrict")) continue;
      Json line = entry;
      for (const char* const name : {"line", "time", "time_ms", "records", "numbers"}) line.erase(name);
      if (entry.line.act == "approve") line.erase("detail");  // It is the request's number.
      lines.push_back(line);
    }
    return lines;
  }
  Json History(const Principal& caller, const Paper& paper) {
    return Comparable(*As(caller, ShowRecord{Select(paper), /*history=*/true}).value().history);
  }
  std::vector<std::string> Corrected(const Principal& caller, const Paper& paper) {
    std::vector<std::string> details;
    for (const Json& line : History(caller, paper)) {
      if (line.at("act") == "correct") details.push_back(line.at("detail"));
    }
    return details;
  }
  std::string TokenRemark() {
    const RunCheckup::Reply checkup = vault_->Do(RunCheckup{.reads_whole_vault = true});
    for (const auto& fault : checkup.faults) EXPECT_NE(fault.reason, "token_prints_all");
    for (const auto& warning : checkup.warnings) {
      if (warning.reason == "token_prints_all") return warning.what.substr(warning.what.find(": ") + 2);
    }
    return "";
  }
};

TEST_F(OtherOffices, AnAdoptionHasTheHistoryOfAnyCorrection) {
  const Papers papers = {Paper(), Paper(), Paper()};
  for (const Paper& paper : papers) Add(paper);
  vault_->Do(SetApprovalRule{"correct", 0});
  std::vector<CorrectRecord> requests = {{The(papers[0]), {"birth_place=Nan"}},
                                         {The(papers[1]), {"sex=M", "given_name=Somchai"}},
                                         {The(papers[2]), {"family_name=Srisuk", "mother_given_name=Nicha"}}};
  requests[1].adoption = requests[2].unlinked = true;
  for (const CorrectRecord& request : requests) {
    const office::Why why = request.set.size() == 1 ? office::Why() : office::Why{"court_order", "decree 7"};
    ASSERT_EQ(ReasonOf(As(Clerk("asker"), request, why).status()), "approval_needed");
    ASSERT_TRUE(As(Clerk("clerk-N"), ApproveRequest{OnlyRequest().request, true}, why).ok());
  }

  for (const Paper& paper : papers) {
    EXPECT_EQ(Show(paper).restricted, &paper != papers.data());
    Do(UnrestrictRecord{Select(paper)});
  }
  const Json ordinary = History(Clerk("clerk-S"), papers[0]);
  EXPECT_TRUE(
      Says(ordinary.back(), {{"act", "correct"}, {"detail", ""}, {"hash", ""}, {"approver", "clerk-N"}}));
  const Principal at_terminal = Clerk("clerk-S", Channel::kTerminal);
  for (const Paper& paper : papers) {
    for (const Principal& caller : {Clerk("clerk-S"), Clerk("head-S"), at_terminal,
                                    Principal::SystemUser(Channel::kTerminal).ForOffice(kSouth),
                                    Principal::NamedToken(vault_->Member("token-S"), {"read"})})
      EXPECT_EQ(History(caller, paper), ordinary);
    const RecordId id = Show(paper).id;
    EXPECT_EQ(Comparable(As(at_terminal, ShowLog{id}).value().lines), ordinary);
    EXPECT_EQ(ReasonOf(As(at_terminal, ExportLog{.out = vault_->PathOf("log.csv"), .id = id}).status()),
              "other_office");
  }
  for (const char* const name : {"clerk-N", "chief"})
    EXPECT_THAT(Corrected(Clerk(name), papers[1]), ElementsAre(HasSubstr("sex")));
}

TEST_F(OtherOffices, NoCorrectionByATableAnUndoOrATokenNamesItsAttributes) {
  Export(birth_);
  UndoPublication undo = Undoing(Export(birth_.With({{"sex", "M"}})));
  const TableRequest earlier = Table({birth_});
  undo.earlier = earlier.file;
  undo.mapping = earlier.mapping;
  ASSERT_EQ(Do(undo).restored, 1U);
  CorrectRecord by_token{{{.attestation = {AttestationOf(birth_)}}, true, {}, /*repeatable=*/true}};
  by_token.attributes = {{"sex", "M"}};
  ASSERT_TRUE(As(Principal::NamedToken(vault_->Member("token-N"), {"correct"}), by_token).ok());
  EXPECT_THAT(Corrected(Clerk("clerk-N"), birth_), ElementsAre("sex", "sex", "sex"));
  EXPECT_THAT(Corrected(Clerk("clerk-S"), birth_), ElementsAre("", "", ""));
}

TEST_F(OtherOffices, OneTableForTwoOfficesTellsNeitherWhatTheOtherHadCorrected) {
  const Paper north = Add(Paper()), second = Add(Paper());
  office_ = kSouth;
  const Paper south = Add(Paper());
  office_ = "";
  Do(PublishTable{Table({north, second, south})});
  Do(PublishTable{Table({north.With({{"birth_date", "2024-08-03"}}), second, south.With({{"sex", "M"}})})});
  EXPECT_THAT(Corrected(Clerk("chief"), north), ElementsAre("birth_date, sex"));
  EXPECT_THAT(Corrected(Clerk("clerk-N"), north), ElementsAre(""));

  Do(PublishTable{Table({second.With({{"sex", "M"}})})});
  EXPECT_THAT(Corrected(Clerk("clerk-N"), second), ElementsAre("sex"));
}

TEST_F(OtherOffices, OnlyItsOwnOfficeRepeatsALostAdoptionAndTheFormerIdentityStaysRevoked) {
  for (const bool unlinked : {false, true}) {
    const Paper child = Add(Paper());
    vault_->Do(SetApprovalRule{"correct", 0});
    const std::string backup = BackUp();
    vault_->Do(SetApprovalRule{.act = "correct", .off = true});
    const AttestationNumber old = AttestationOf(child);
    CorrectRecord adoption{{{.attestation = {old}}, true}, {"family_name=Adoptive"}};
    adoption.adoption = true;
    CorrectRecord lost = adoption;
    lost.unlinked = unlinked;
    Do(lost);
    Restore(backup);
    vault_->Do(ListTasks{{.yes = true, .revoke_lost = true}});

    ShowRecord show{{.attestation = {old}}};
    EXPECT_EQ(ReasonOf(As(Clerk("asker"), show).status()), "needs_decision");
    show.to_correct = true;
    EXPECT_TRUE(absl::IsNotFound(As(Clerk("clerk-S"), show).status()));
    EXPECT_TRUE(
        Says(As(Clerk("asker"), show).value(), {{"undecided", true},
                                                {"status", "revoked"},
                                                {"printable", false},
                                                {"attributes/family_name", child.values.at("family_name")}}));
    const CheckCorrection check{{.attestation = {old}}, adoption.set, /*to_correct=*/true};
    EXPECT_TRUE(absl::IsNotFound(As(Clerk("clerk-S"), check).status()));
    EXPECT_TRUE(Says(As(Clerk("asker"), check).value(), {{"attributes/family_name", "Adoptive"}}));

    ASSERT_EQ(ReasonOf(As(Clerk("asker"), adoption).status()), "approval_needed");
    EXPECT_FALSE(As(Clerk("clerk-S"), FindRecords{{.words = {child.values.at("family_name")}}}).ok());
    const uint64_t request = OnlyRequest().request;
    EXPECT_TRUE(Says(As(Clerk("clerk-N"), ShowRequest{request}).value(),
                     {{"records/0/attributes/family_name", child.values.at("family_name")},
                      {"check/attributes/family_name", "Adoptive"}}));
    ASSERT_TRUE(As(Clerk("clerk-N"), ApproveRequest{request, true}).ok());
    EXPECT_EQ(Status(child) + Value(child, "family_name"), "validAdoptive");
    EXPECT_EQ(AttestationOf(child), old + 2) << "only the lost version and its repetition were attested";
    EXPECT_FALSE(As(Clerk("clerk-S"), FindRecords{{.words = {child.values.at("family_name")}}}).ok());
    for (const HeldRows& hold : vault_->Do(ListTasks()).held)
      vault_->Do(ListTasks{{.dismiss = {hold.item}, .yes = true}});
  }
}

TEST_F(OtherOffices, ATokenPrintsOnlyForItsOfficeAndDoctorNamesThoseThatPrintForAll) {
  const ReportWithCertificates print{.attestations = {AttestationOf(Add(birth_))}, .without_pdf = true};
  vault_->Do(AddToken{"clinic", {"publish", "read"}}, kSouth);
  EXPECT_EQ(TokenRemark(), "");
  vault_->Do(AddToken{"hospital", {"publish", "print"}}, kSouth);
  vault_->Do(AddToken{"embassy", {"print", "print_anywhere"}}, kSouth);
  EXPECT_THAT(Heard(AddToken{"central", {"export"}}), HasSubstr("--office"));
  const Principal hospital = Principal::NamedToken(vault_->Member("hospital"), {"publish", "print"});
  const Principal embassy = Principal::NamedToken(vault_->Member("embassy"), {"print", "print_anywhere"});
  EXPECT_EQ(ReasonOf(As(hospital, print).status()), "other_office");
  EXPECT_TRUE(As(embassy, print).ok());
  EXPECT_EQ(TokenRemark(), "central, embassy.");

  vault_->Do(SetOffices{.print = "jurisdiction"});
  EXPECT_EQ(ReasonOf(As(embassy, print).status()), "other_office");
  EXPECT_EQ(TokenRemark(), "central.");
  vault_->Do(RemoveClerk{"central"});
  EXPECT_EQ(TokenRemark(), "");
  AddOffices("N,North,S\nS,South,\n");
  EXPECT_EQ(TokenRemark(), "embassy, hospital.") << "all offices are below South now";
}

TEST_F(OtherOffices, AnUnnamedTokenReachesNoRestrictedRecord) {
  const ReportWithCertificates print{.attestations = {AttestationOf(Add(birth_))}, .without_pdf = true};
  const Principal token = Principal::UnnamedToken({office::Actor::Kind::kConnector, "serve"});
  EXPECT_TRUE(As(token, print).ok());
  Do(RestrictRecord{Select(birth_)});
  EXPECT_FALSE(As(token, print).ok());
  EXPECT_TRUE(As(token, ActForOffice{"N"}).value().actor.is_visiting);
}

TEST_F(OtherOffices, AnImportBringsNoRemovedClerkBack) {
  const auto import = [&](const std::string& rows) {
    return Do(ImportClerks{vault_->Write("staff.csv", "name,office\n" + rows), vault_->PathOf(NewNumber())});
  };
  EXPECT_THAT(import("Ida,N\n").removed_before, IsEmpty());
  vault_->Do(RemoveClerk{"Ida"});
  EXPECT_TRUE(Says(import("ida,N\nJon,N\n"), {{"added", 1}, {"removed_before/0", "ida"}}));
  vault_->Do(ReadmitClerk{"Ida"});
  EXPECT_TRUE(Says(import("ida,N\nJon,N\n"), {{"added", 1}, {"removed_before/0", nullptr}}));
}

TEST_F(OtherOffices, TheLogNamesABirthThatIsHiddenAtItsRegistration) {
  const RecordId id = Show(AddRestricted(birth_)).id;
  EXPECT_EQ(
      std::ranges::count(Do(ShowLog{id}).lines, "restrict", [](const LogEntry& one) { return one.line.act; }),
      1);
}

TEST_F(OtherOffices, RefusalsToRevokeLostRecordsSayWhoCanDoIt) {
  Add(Paper());
  vault_->Do(SetApprovalRule{"revoke", 0});
  const std::string backup = BackUp();
  const AttestationNumber lost = AttestationOf(Add(birth_));
  Restore(backup);
  const ListTasks revoke{{.yes = true, .revoke_lost = true}};
  const Principal chief = Clerk("chief", Channel::kTerminal);
  for (const Principal& caller :
       {Principal::SystemUser(Channel::kTerminal), Clerk("clerk-N", Channel::kTerminal), chief})
    EXPECT_THAT(std::string(As(caller, revoke).status().message()), HasSubstr("`symbolon clerk add NAME`"));
  Hire("deputy");
  office_ = "";
  ASSERT_TRUE(As(Clerk("deputy"), ApproveRequest{OnlyRequest().request, true}).ok());
  EXPECT_TRUE(As(chief, revoke).ok());
  EXPECT_EQ(Do(GetStatuses{{lost}, true}).statuses.at(0).status, "revoked");
}

}  // namespace
}  // namespace symbolon::app::walk
