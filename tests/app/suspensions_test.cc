// A record is suspended while it has any cause, and each act adds or lifts only its own.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class Suspensions : public SmallOffice {
 protected:
  static std::string Words(const Omittable<std::vector<std::string>>& causes) {
    return causes ? absl::StrJoin(*causes, " ") : "";
  }
  // Also checks that the ledger calls the record suspended exactly if it has a cause.
  std::string CausesOf(const Paper& paper) {
    const auto shown = Show(paper);
    EXPECT_EQ(shown.status.value(), Words(shown.causes).empty() ? "valid" : "suspended");
    return Words(shown.causes);
  }
  bool Waits(uint64_t notice) {
    return std::ranges::count(Do(ListNotices{.catches_up = true}).notices, notice, &IncomingNotice::notice) >
           0;
  }
  static ReinstateRecord Unconfirmed(const Paper& paper) { return {{Select(paper)}}; }
};

TEST_F(Suspensions, FindingADeadPersonsPaperLiftsOnlyTheLoss) {
  Publish({birth_});
  Do(SuspendRecord{The(birth_)}, "lost");
  const uint64_t notice = Dies(birth_);
  EXPECT_EQ(Outcome(ReinstateRecord{The(birth_)}), "several_causes");
  EXPECT_EQ(Outcome(SetStatuses{{AttestationOf(birth_)}, "valid"}, "lost"), "other_cause");
  EXPECT_THAT(Complaint(Unconfirmed(birth_), "lost"), HasSubstr("stays suspended for: death"));
  EXPECT_EQ(Words(Do(ReissueRecord{The(birth_)}).causes), "lost death");
  for (int repeated = 0; repeated < 2; ++repeated) {
    EXPECT_EQ(Words(Do(ReinstateRecord{The(birth_)}, "lost").causes), "death");
    EXPECT_EQ(CausesOf(birth_), "death");
  }
  Do(UndoDeath{notice, {}, true});
  EXPECT_EQ(CausesOf(birth_), "");
}

TEST_F(Suspensions, APlainReinstatementLiftsARepeatedSuspensionButNoneBesideAFraud) {
  const Paper suspected = Add(Paper());
  Do(SuspendRecord{The(suspected)}, "fraud");
  Do(SuspendRecord{The(Add(birth_))});
  for (const Paper& paper : {birth_, suspected}) Do(SuspendRecord{The(paper)});
  EXPECT_EQ(Outcome(ReinstateRecord{The(birth_)}), "done");
  EXPECT_EQ(Outcome(ReinstateRecord{The(suspected)}), "several_causes");
  EXPECT_EQ(Statuses(Papers{birth_, suspected}), "vs");
}

TEST_F(Suspensions, ADeathThatIsLiftedOnAnotherGroundWaitsAgain) {
  const uint64_t notice = Dies(Add(birth_));
  EXPECT_EQ(ReasonsOf(Do(ReinstateRecord{The(birth_)}, "holder_request").warnings.value()), "death_lifted");
  EXPECT_EQ(CausesOf(birth_), "");
  EXPECT_TRUE(Waits(notice));
  Confirm(notice, birth_);
  Do(UndoDeath{notice, {}, true});
  EXPECT_FALSE(Waits(notice));
}

TEST_F(Suspensions, ATableAddsAndLiftsOnlyItsOwnCause) {
  Publish({birth_});
  const uint64_t notice = Dies(birth_);
  Publish({birth_}, "s");
  EXPECT_EQ(Words(Do(UndoDeath{notice, {}, true}).causes), "table");
  EXPECT_EQ(CausesOf(birth_), "table");
  const absl::Status unchanged = Try(SetStatuses{{AttestationOf(birth_)}, "suspended"}, "fraud").status();
  EXPECT_EQ(ReasonOf(unchanged), "rejected.no_change");
  EXPECT_THAT(unchanged.ToString(), HasSubstr("the vault has added this cause"));
  EXPECT_THAT(ReasonsOf(Repeat(Rows({birth_})).warnings), HasSubstr("other_cause"));
  EXPECT_EQ(CausesOf(birth_), "fraud");
}

TEST_F(Suspensions, ARecordThatReturnsKeepsItsCauses) {
  const Papers rows(3);
  Publish(rows, "vss");
  Dies(rows[0]);
  Do(SuspendRecord{The(rows[1])}, "court_order");
  Publish(rows, "rrr");
  Publish(rows, "vvv", {.again = true});
  EXPECT_EQ(CausesOf(rows[0]), "death");
  EXPECT_EQ(CausesOf(rows[1]), "court_order");
  EXPECT_EQ(CausesOf(rows[2]), "");
}

TEST_F(Suspensions, ASurvivorTakesOverTheDeathAndTheRestriction) {
  Publish({birth_});
  const Paper survivor = Add(birth_.Again());
  const uint64_t notice = Dies(birth_);
  Do(SuspendRecord{The(birth_)}, "duplicate");
  Do(RestrictRecord{Select(birth_)});
  EXPECT_EQ(Words(Do(RevokeDuplicates{The(birth_), AttestationOf(survivor)}).causes), "death");
  EXPECT_EQ(CausesOf(survivor), "death");
  EXPECT_TRUE(Show(survivor).restricted);
  EXPECT_EQ(Do(UndoDeath{notice, {}, true}).reinstated, std::vector{AttestationOf(survivor)});
}

TEST_F(Suspensions, AnApprovalLiftsWhatWasAskedFor) {
  UseNewVault();
  Publish({birth_}, "s");
  DemandApproval("reinstate");
  Do(SuspendRecord{The(birth_)}, "lost");
  const ReinstateRecord found{The(birth_), "lost"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", found).status()), "approval_needed");
  const RequestView first = OnlyRequest();
  EXPECT_EQ(Words(first.shown), "lifts: lost remains: table");
  Do(SuspendRecord{The(birth_)}, "fraud");
  EXPECT_EQ(ReasonOf(AsClerk("ben", ApproveRequest{first.request, true}).status()), "no_such_request");
  EXPECT_EQ(ReasonOf(AsClerk("ana", found).status()), "approval_needed");
  EXPECT_EQ(Words(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).value().causes), "table fraud");
}

TEST_F(Suspensions, OnlyAClerkLiftsWhatARestoreMayHaveLostAlsoOnPostgres) {
  UseNewVault();
  const Paper listed, plain, lost, later;
  Publish({listed, plain, lost}, "svv");
  Do(SuspendRecord{The(lost)}, "lost");
  const std::string backup = BackUp();
  for (const Paper& paper : {listed, plain, lost}) Do(SuspendRecord{The(paper)}, "court_order");
  Restore(backup);
  MoveToPostgres();
  Publish({plain, later}, "ss");
  Do(ReissueRecord{The(later)});
  EXPECT_EQ(CausesOf(later), "table");
  Publish({listed, plain, later});
  EXPECT_EQ(CausesOf(listed), "restore");
  EXPECT_EQ(CausesOf(plain), "unknown restore");
  for (const Paper& paper : {plain, lost, lost}) {
    Do(ReinstateRecord{The(paper)}, "lost");
    EXPECT_EQ(CausesOf(paper), "restore");
  }
  EXPECT_THAT(Complaint(Unconfirmed(lost)), HasSubstr("may have lost a cause"));
  Do(ReinstateRecord{The(lost)});
  EXPECT_EQ(CausesOf(lost) + CausesOf(later), "");
}

}  // namespace
}  // namespace symbolon::app::walk
