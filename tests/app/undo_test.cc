// A wrong table can be undone or published again, and all other decisions about its records stay.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class WrongTable : public SmallOffice {
 protected:
  // Returns the case's rows with other names. Each case has the births of its own year.
  Papers Renamed(const std::vector<std::string>& given, const std::string& family = "Okafor",
                 const std::string& sex = "F") const {
    Papers rows;
    rows.reserve(given.size());
    for (const std::string& name : given) {
      rows.push_back(
          Born(fmt::format("{}, {}", family, name), fmt::format("{}-06-14", year_))
              .With({{"registration_number", fmt::format("B{}{}", year_, rows.size())}, {"sex", sex}}));
    }
    return rows;
  }
  TableReport Send(const std::string& statuses, const TableRequest& how = {}) {
    return Publish(rows_, statuses, how);
  }
  UndoPublication::Reply Undo(const TableReport& report) { return Do(Undoing(report)); }
  UndoPublication::Reply Preview(const TableReport& report) {
    return Do(UndoPublication{.publication = report.publication.value(), .check = true});
  }
  UndoPublication UndoingWith(const TableReport& report, const Papers& earlier) {
    const TableRequest table = Rows(earlier);
    return {.publication = report.publication.value(),
            .earlier = table.file,
            .mapping = table.mapping,
            .yes = true};
  }

  std::string First(size_t count) { return Statuses(std::span(rows_).first(count)); }
  std::string Child(size_t row) {
    return Value(rows_[row], "given_name_latin") + " " + Value(rows_[row], "sex");
  }
  std::string Standings(const std::string& family) {
    return absl::StrJoin(Do(FindRecords{{.words = {family}}}).records, " ",
                         [](std::string* out, const RecordView& one) { *out += one.standing; });
  }

  // Publishes six records, and lets a clerk decide something about all but the first.
  void PublishAndDecide() {
    Send("vvvvvv");
    Do(SuspendRecord{The(rows_[1])}, "death");
    Do(SuspendRecord{The(rows_[2])}, "court_order");
    Do(CorrectRecord{The(rows_[3]), {"given_name=Yusuf", "sex=M"}});
    Do(RevokeRecords{The(rows_[4])}, "fraud");
    Do(EraseRecords{The(rows_[5])});
  }

  static inline int last_year = 1990;
  const int year_ = ++last_year;
  const Papers rows_ = Renamed({"Amara", "Bruno", "Chiara", "Dmitri", "Elif", "Farid"});
};

TEST_F(WrongTable, ThePreviewHoldsNothingForWhatAnUndoneTableHasDone) {
  const Papers one_child = Renamed({"Amara", "Amara"});
  Publish(one_child);
  const TableReport wrong = Publish(one_child, "rr");
  Undo(Publish(one_child, "vv", {.again = true}));
  EXPECT_EQ(Preview(wrong).restored, 2U);
  Undo(wrong);
  EXPECT_EQ(First(2), "vv");
}

TEST_F(WrongTable, RevokedRecordsReturnWithTheirDecisions) {
  PublishAndDecide();
  const std::string paper = CodeOf(rows_[0]);
  const TableReport wrong = Send("rrrrrr");
  EXPECT_EQ(Preview(wrong).restored, 4U);
  EXPECT_EQ(First(1), "r");
  EXPECT_EQ(Undo(wrong).restored, 4U);
  EXPECT_EQ(First(6), "vssvr-");
  EXPECT_EQ(Child(3), "YUSUF M");
  EXPECT_EQ(Verify(paper).exit_code(), kNotVerified);
  EXPECT_EQ(Undo(wrong).restored, 0U);
  EXPECT_EQ(Send("vvvvv", {.correct = true}).attested, 0U);
  EXPECT_TRUE(Says(Do(ListPublications()).publications.at(0),
                   {{"name", "status.csv"}, {"state", "undone"}, {"revoked", 5}}));
  Do(EraseRecords{The(rows_[3])});
  EXPECT_EQ(First(4), "vss-");
}

TEST_F(WrongTable, AgainLeavesAClerksEndingsToATableOfTheirOwn) {
  PublishAndDecide();
  Send("rrrrrr");
  for (const uint64_t attested : {4, 0}) {
    const TableReport done = Send("vvvvvv", {.again = true});
    EXPECT_EQ(done.attested, attested);
    EXPECT_THAT(ReasonsOf(done.warnings), HasSubstr("ended_by_clerk"));
  }
  EXPECT_EQ(First(6), "vssvr-");
  EXPECT_EQ(Child(3), "YUSUF M");
  EXPECT_EQ(Send("----v", {.again = true}).attested, 0U);
  const TableReport fraud = Send("----v", {.decide = "valid", .again = true});
  EXPECT_EQ(Status(rows_[4]), "valid");
  Undo(fraud);
  EXPECT_EQ(Send("vvvvv").attested, 0U);
  EXPECT_EQ(Status(rows_[4]), "revoked");
}

TEST_F(WrongTable, WhatItHasAddedDoesNotHinderTheRightTable) {
  const TableReport wrong =
      Publish(Renamed({"Ikeja", "Epe", "Badagry", "Apapa", "Mushin", "Ojo"}, "Lagos"), "vsrvvv");
  Do(SuspendRecord{The(rows_[3])}, "court_order");
  Do(RevokeRecords{The(rows_[4])}, "fraud");
  Do(EraseRecords{The(rows_[5])});
  EXPECT_EQ(Undo(wrong).revoked, 3U);
  EXPECT_EQ(First(6), "rr-rr-");
  Send("vvvvvv", {.skip_bad = true});
  EXPECT_EQ(First(6), "vvvsr-");
  EXPECT_EQ(Child(0), "AMARA F");
}

TEST_F(WrongTable, AnUndoneRecordReturnsWithItsSuspensionAlsoAfterATableHasEndedItsNumber) {
  const TableReport wrong = Send("vv");
  for (const int row : {0, 1}) Do(SuspendRecord{The(rows_[row])}, "court_order");
  Undo(wrong);
  EXPECT_EQ(Send("v").attested, 1U) << "it does not wait for itself";
  Send("-r");
  EXPECT_EQ(Send("-v", {.again = true}).attested, 1U);
  EXPECT_EQ(First(2), "ss");
}

TEST_F(WrongTable, AnotherTablesSuspensionOutlastsTheUndoingOfAnAddition) {
  const TableReport wrong = Send("vv");
  Send("ss");
  Undo(wrong);
  Add(rows_[0]);
  Send("-v");
  EXPECT_EQ(First(2), "sv");
}

TEST_F(WrongTable, AgainKeepsTheRevokedRecordOfAStrangerWithThatNumber) {
  Publish(Renamed({"Sade"}, "Balogun"));
  Do(RevokeRecords{The(rows_[0])});
  EXPECT_EQ(Send("v", {.again = true}).attested, 1U);
  EXPECT_EQ(Standings("Balogun"), "revoked");
  const ChangeRequest own{{.attestation = {AttestationOf(rows_[0])}}, true};
  Do(SuspendRecord{own}, "court_order");
  Do(RevokeRecords{own});
  EXPECT_EQ(Send("v", {.again = true}).attested, 1U);
  EXPECT_EQ(First(1), "s");
}

TEST_F(WrongTable, AgainWaitsIfSomethingWasDecidedAboutTheStranger) {
  const Papers strangers = Renamed({"Tunde", "Yetunde", "Kayode"}, "Adeyemi");
  Publish(strangers);
  Do(SuspendRecord{The(rows_[0])}, "court_order");
  Do(CorrectRecord{The(rows_[1]), {"sex=M"}});
  Do(RestrictRecord{Select(rows_[2])});
  Publish(strangers, "rrr");
  EXPECT_EQ(RefusedLines(Send("vvv", {.again = true})), "2:needs_decision 3:needs_decision 4:needs_decision");
  EXPECT_EQ(Send("vvv", {.decide = "valid", .again = true}).attested, 3U);
  EXPECT_EQ(First(3), "vvv");
  EXPECT_EQ(Child(1), "BRUNO F");
  EXPECT_TRUE(Show(rows_[2]).restricted);
  EXPECT_EQ(Standings("Adeyemi"), "revoked revoked revoked");
}

TEST_F(WrongTable, ReplacedValuesComeFromTheEarlierTableAlone) {
  Send("vvvv");
  Do(CorrectRecord{The(rows_[1]), {"given_name=Yusuf"}});
  const TableReport wrong = Publish(Renamed({"Ikeja", "Epe", "Badagry", "Apapa"}, "Okafor", "M"), "",
                                    {.decide = "valid", .correct = true});
  Do(CorrectRecord{The(rows_[2]), {"given_name=Zainab"}});
  Do(EraseRecords{The(rows_[3])});
  EXPECT_EQ(Undo(wrong).missing, 3U);
  EXPECT_EQ(Child(0), "IKEJA M");
  UndoPublication misspelt = UndoingWith(wrong, Renamed({"Amaro", "Bruno", "Chiara", "Dmitri"}));
  misspelt.skip_missing = true;
  EXPECT_TRUE(Says(Do(misspelt), {{"restored", 2}, {"missing", 1}, {"erased", 1}}));
  EXPECT_EQ(Do(UndoingWith(wrong, rows_)).restored, 1U);
  EXPECT_EQ(Send("vvv", {.correct = true}).attested, 0U);
  EXPECT_EQ(Child(0) + ", " + Child(1) + ", " + Child(2), "AMARA F, YUSUF F, ZAINAB F");
}

TEST_F(WrongTable, StatusesGoBackUnlessALaterDecisionHolds) {
  Send("svvvvv");
  const TableReport wrong = Send("vsssrr");
  Do(SuspendRecord{The(rows_[2])}, "lost");
  Send("---srs");
  Undo(wrong);
  EXPECT_EQ(First(6), "svssrs");
}

TEST_F(WrongTable, ARecordThatStaysSuspendedIsNotCountedAsReinstated) {
  Send("vv");
  const TableReport wrong = Send("ss");
  Do(SuspendRecord{The(rows_[0])}, "court_order");
  EXPECT_EQ(Undo(wrong).reinstated, 1U);
  EXPECT_EQ(First(2), "sv");
}

TEST_F(WrongTable, PublicationsCanBeUndoneInAnyOrder) {
  for (const TableReport& wrong : {Send("vv"), Send("rv")}) Undo(wrong);
  EXPECT_EQ(First(2), "rr");
  EXPECT_EQ(Send("vv").attested, 2U);
  EXPECT_EQ(First(2), "vv");
}

TEST_F(WrongTable, AClerkDecidesAboutWhatATableOrAnUndoHasEnded) {
  const TableReport first = Send("vvvv"), wrong = Send("rrrr");
  Do(RevokeRecords{The(rows_[0])}, "fraud");
  EXPECT_THAT(Encode(Do(ShowLog{.act = "revoke", .most = 1})).dump(), HasSubstr("fraud"));
  EXPECT_EQ(Do(SuspendRecord{The(rows_[1])}, "lost").status.value(), "revoked");
  EXPECT_EQ(Outcome(RevokeRecords{The(rows_[0])}, "fraud"), "revoked");
  EXPECT_EQ(Outcome(RevokeRecords{The(rows_[2])}), "revoked");
  EXPECT_EQ(Outcome(SuspendRecord{The(rows_[2])}), "revoked");
  Undo(wrong);
  EXPECT_EQ(First(4), "rsvv");
  Undo(first);
  Do(RevokeRecords{The(rows_[2])}, "fraud");
  Send("vvvv");
  EXPECT_EQ(First(4), "rsrv");
}

TEST_F(WrongTable, TheApproverSeesTheValuesThatComeBack) {
  UseNewVault();
  Send("v");
  const TableReport wrong = Publish(Renamed({"Ikeja"}), "", {.correct = true});
  DemandApproval("correct");
  const UndoPublication undo = UndoingWith(wrong, {rows_[0]});
  EXPECT_EQ(ReasonOf(AsClerk("ana", undo).status()), "approval_needed");
  EXPECT_THAT(OnlyRequest().shown.back(), HasSubstr("given_name: Ikeja → Amara"));
  EXPECT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  EXPECT_TRUE(AsClerk("ana", undo).ok());
  EXPECT_EQ(Child(0), "AMARA F");
}

TEST_F(WrongTable, ARequestToRevokeOutlastsItsRevocation) {
  UseNewVault();
  Send("vv");
  const TableReport wrong = Send("rr");
  DemandApproval("revoke");
  EXPECT_EQ(ReasonOf(AsClerk("ana", RevokeRecords{The(rows_[0])}, "fraud").status()), "approval_needed");
  EXPECT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  Undo(wrong);
  EXPECT_EQ(First(2), "rv");
}

TEST_F(WrongTable, AnUpgradeFindsTheClerksRevocationsInTheLog) {
  UseNewVault();
  Send("vvv");
  Do(RevokeRecords{The(rows_[0])}, "fraud");
  Do(PublishTable{Rows(rows_, "-rr")}, "error");
  Sql("DELETE FROM publication_events; INSERT INTO settings VALUES ('upgrade due', x'')");
  vault_->UseProfile(vault_->profile());
  Send("vvv", {.again = true});
  EXPECT_EQ(First(3), "rvv");
}

TEST_F(WrongTable, DecisionsAboutRevokedRecordsOutlastARestore) {
  UseNewVault();
  Send("vvv");
  const TableReport wrong = Send("rrr");
  const std::string backup = BackUp();
  Do(RevokeRecords{The(rows_[0])}, "fraud");
  Do(SuspendRecord{The(rows_[1])}, "court_order");
  Restore(backup);
  Undo(wrong);
  EXPECT_EQ(First(3), "rsv");
}

}  // namespace
}  // namespace symbolon::app::walk
