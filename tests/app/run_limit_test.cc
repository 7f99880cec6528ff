// The limit of a run bounds what a spoilt table can do to a register.

#include <gmock/gmock.h>

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class RunLimit : public SmallOffice {
 protected:
  void SetUp() override {
    UseNewVault();
    has_default_limit_ = true;
    for (size_t i = 0; i < 7; ++i) register_.push_back(Paper().With({{"father_family_name", "Somchai"}}));
    ASSERT_TRUE(Do(Night(register_)).ok);
  }

  // Only a list of statuses, or a register that may change so many records in a month, suspends them all provisionally.
  TableReport HoldRevocations(const Papers& papers, const std::string& ground = "") {
    return Do(Night(papers, "revoked", "only_statuses = true"), ground);
  }
  PublishTable Night(const Papers& papers, const std::string& status = "valid",
                     const std::string& keys = "") {
    PublishTable table{Table(papers, status, "status", source_)};
    Edit(table.mapping, "version = 1", "version = 4\n" + keys);
    table.skip_bad = true;
    return table;
  }
  static Papers Each(Papers papers, const office::GivenAttributes& changes) {
    for (Paper& one : papers) one = one.With(changes);
    return papers;
  }
  Papers Some(ptrdiff_t from, ptrdiff_t to) const {
    return {register_.begin() + from, register_.begin() + to};
  }
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }

  const std::string source_ = "Register";
  Papers register_;
};

TEST_F(RunLimit, AnEmptiedColumnChangesNoRecordAndAsksOnce) {
  Papers spoilt = Each(register_, {{"father_family_name", ""}});
  spoilt.push_back(birth_.With({{"father_family_name", ""}}));
  PublishTable night = Night(spoilt);
  night.decide = "valid";
  const TableReport report = Do(night);
  EXPECT_EQ(report.exit_code(), kBadInput);
  EXPECT_EQ(report.corrected, 0U);
  EXPECT_EQ(Statuses(Papers{birth_}), "-");
  EXPECT_EQ(Value(register_[0], "father_family_name"), "Somchai");
  EXPECT_THAT(report.sums.at(0).sentence,
              HasSubstr("The father's family name would be removed from 7 of 7 births."));
  const ShownCase question = OnlyCase("past_limit");
  EXPECT_EQ(question.examples->size(), 3U);
  EXPECT_EQ(Do(night).past_limit_case, question.id);

  spoilt = register_;
  spoilt.push_back(birth_.With({{"father_family_name", "Tom"}}));
  const TableReport sound = Do(Night(spoilt));
  EXPECT_TRUE(sound.ok);
  EXPECT_EQ(ReasonsOf(sound.warnings), "question_ended");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(RunLimit, AConfirmationCoversTheChangesThatItsCaseHasShown) {
  const Papers right = Each(register_, {{"father_family_name", "Anan"}});
  const uint64_t replaced = Do(Night(Each(register_, {{"father_family_name", "Wrong"}}))).past_limit_case;
  const uint64_t question = Do(Night(right)).past_limit_case;
  EXPECT_EQ(ReasonOf(Try(DecideCase{replaced, "accept"}).status()), "waits_no_more");
  Do(DecideCase{question, "apply"});
  Papers later = right;
  later[0] = later[0].With({{"father_family_name", "Other"}});
  EXPECT_TRUE(Do(Night(later, "valid", "change_limit = 0")).held);
  EXPECT_EQ(Value(register_[1], "father_family_name"), "Somchai");
  EXPECT_EQ(OnlyCase("past_limit").changes->corrections, 1U);
  EXPECT_EQ(Do(Night(later, "valid", "change_limit = 1")).corrected, 7U);
  EXPECT_TRUE(HasNoCase());
}

TEST_F(RunLimit, RunsOfOneDayCountTogether) {
  EXPECT_EQ(Do(Night(Each(Some(0, 5), {{"father_family_name", "Anan"}}))).corrected, 5U);
  EXPECT_FALSE(Do(Night(Each(Some(5, 6), {{"father_family_name", "Anan"}}))).ok);
  EXPECT_TRUE(Do(Night(Some(6, 7), "revoked")).ok) << "each kind has its own count";
}

TEST_F(RunLimit, TooManyRevocationsEndNoRecordAndNoNumber) {
  Papers all = register_;
  all.push_back(birth_.With({{"father_family_name", "Tom"}}));
  EXPECT_FALSE(Do(Night(all, "revoked")).ok);
  EXPECT_FALSE(Do(Night(all, "revoked")).ok);
  EXPECT_EQ(Statuses(all), "vvvvvvv-");
  Do(DecideCase{OnlyCase("past_limit").id, "discard"});
  EXPECT_TRUE(Do(Night(all, "valid", "change_limit = 0")).ok);
  EXPECT_EQ(Statuses(all), "vvvvvvvv");
}

TEST_F(RunLimit, AValidRowLiftsAProvisionalSuspensionWhateverTheGroundsAre) {
  HoldRevocations(register_, "fraud");
  EXPECT_EQ(Statuses(register_), "sssssss");
  EXPECT_TRUE(Do(Night(register_), "lost").ok);
  EXPECT_EQ(Statuses(register_), "vvvvvvv");
}

TEST_F(RunLimit, ConfirmedRevocationsAreMadeByTheNextRun) {
  Do(DecideCase{Do(Night(register_, "revoked")).past_limit_case, "apply"});
  EXPECT_TRUE(Do(Night(register_, "revoked")).ok);
  EXPECT_EQ(Statuses(register_), "rrrrrrr");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(RunLimit, ARestoreAsksAgainAboutWhatWasConfirmed) {
  const Papers spoilt = Each(register_, {{"father_family_name", "Wrong"}});
  Do(DecideCase{Do(Night(spoilt)).past_limit_case, "apply"});
  const std::string backup = BackUp();
  Do(Night(register_));
  Restore(backup);
  OnlyCase("past_limit");
  EXPECT_EQ(Do(Night(spoilt)).corrected, 0U);
}

TEST_F(RunLimit, ARefusedTableHasTheLimitToo) {
  PublishTable night = Night(Each(register_, {{"birth_date", "the day before"}}), "revoked");
  night.skip_bad = false;
  EXPECT_TRUE(Do(night).held);
  EXPECT_EQ(Statuses(register_), "vvvvvvv");
  EXPECT_TRUE(Do(Night(register_)).ok);
  EXPECT_TRUE(HasNoCase());
}

TEST_F(RunLimit, LiftingOrdinarySuspensionsHasALimit) {
  EXPECT_TRUE(Do(Night(register_, "suspended", "change_limit = 7")).ok);
  EXPECT_FALSE(Do(Night(register_, "revoked")).ok);
  const PublishTable found = Night({register_.rbegin(), register_.rend()});
  EXPECT_FALSE(Do(found).ok) << "a withheld revocation does not make an ordinary suspension easier to lift";
  EXPECT_EQ(Statuses(register_), "sssssss");
  Do(DecideCase{OnlyCase("past_limit").id, "apply"});
  EXPECT_TRUE(Do(found).ok);
  EXPECT_EQ(Statuses(register_), "vvvvvvv");
}

TEST_F(RunLimit, AClerksReinstatementLastsWhileTheTableIsHeldButOverrulesNoRow) {
  HoldRevocations(register_);
  Do(ReinstateRecord{The(register_[0])});
  HoldRevocations(register_);
  EXPECT_EQ(Statuses(register_), "vssssss");
  Do(DecideCase{OnlyCase("past_limit").id, "apply"});
  EXPECT_TRUE(HoldRevocations(register_).ok);
  EXPECT_EQ(Statuses(register_), "rrrrrrr");
}

TEST_F(RunLimit, ALaterTableReplacesTheQuestionOnlyForItsRecords) {
  HoldRevocations(register_);
  const TableReport report = Do(Night(Some(0, 3)));
  EXPECT_TRUE(report.ok);
  EXPECT_EQ(ReasonsOf(report.warnings), "question_waits");
  EXPECT_EQ(OnlyCase("past_limit").changes->revocations, 4U);
  EXPECT_EQ(Statuses(register_), "vvvssss");
}

TEST_F(RunLimit, ALaterTableEndsTheQuestionAlsoAboutARecordThatWasRevokedSince) {
  EXPECT_FALSE(Do(Night(Each(register_, {{"father_family_name", "Wrong"}}))).ok);
  Do(Night(Some(0, 1), "revoked"));
  Do(Night(register_));
  OnlyCase("restored");
}

TEST_F(RunLimit, ASourceStillOwnsAValueWhoseChangeHasWaited) {
  EXPECT_FALSE(Do(Night(Each(register_, {{"father_family_name", "Wrong"}}))).ok);
  EXPECT_EQ(Do(Night(Each(Some(0, 1), {{"father_family_name", ""}}))).corrected, 1U);
}

TEST_F(RunLimit, ABadRowOfAnotherSourceKeepsARevokedRecordFromReturning) {
  Do(Night(Some(0, 1), "revoked"));
  PublishTable court{Table(Each(Some(0, 1), {{"sex", "?!"}}), "revoked", "ruling", "Court")};
  EXPECT_FALSE(Do(court).applied);
  PublishTable again = Night(Some(0, 1));
  again.again = true;
  Do(again);
  EXPECT_EQ(Status(register_[0]), "revoked");
}

TEST_F(RunLimit, ARevokedRecordReturnsWithTheSuspensionOfABadRow) {
  Do(Night(Some(0, 1), "revoked"));
  Do(PublishTable{Table(Each(Some(0, 1), {{"sex", "?!"}}), "suspended", "ruling", "Court")});
  PublishTable again = Night(Some(0, 1));
  again.again = true;
  Do(again);
  EXPECT_EQ(Status(register_[0]), "suspended");
}

TEST_F(RunLimit, ARowThatWaitsForAClerkEndsTheQuestionAboutItsValues) {
  EXPECT_FALSE(
      Do(Night(Each(Some(0, 1), {{"father_family_name", "Wrong"}}), "valid", "change_limit = 0")).ok);
  Do(PublishTable{Table(Some(0, 1), "revoked", "ruling", "Court")});
  PublishTable again = Night(Some(0, 1));
  again.again = true;
  Do(again);
  OnlyCase("revoked_by_other");
}

TEST_F(RunLimit, AReissueOverrulesARevocationAlsoAfterAValidRowInBetween) {
  Do(Night(Some(0, 1), "revoked", "change_limit = 0"));
  for (const char* const status : {"revoked", "valid", "revoked"}) Do(Night(Some(0, 1), status));
  ReissueRecord back{The(register_[0])};
  back.decide = "valid";
  Do(back, "court_order");
  Do(Night(Some(0, 1), "revoked"));
  EXPECT_EQ(Status(register_[0]), "valid");
}

TEST_F(RunLimit, ARecordThatStaysRevokedDoesNotCountAsReturned) {
  Do(Night(Some(0, 1), "revoked"));
  Do(RevokeRecords{The(register_[1])}, "error");
  PublishTable again = Night(Some(0, 2), "valid", "change_limit = 1");
  again.again = true;
  EXPECT_TRUE(Do(again).ok);
  EXPECT_EQ(Statuses(Some(0, 2)), "vr");
}

TEST_F(RunLimit, AValueThatIsRefusedWhileItsRecordIsRevokedStaysRefused) {
  const Papers differing = Each(Some(0, 1), {{"father_family_name", "Disputed"}});
  Do(CorrectRecord{The(register_[0]), {"father_family_name=Anan"}});
  PublishTable court{Table(differing, "valid", "ruling", "Court")};
  court.skip_bad = true;
  Do(court);
  const uint64_t conflict = OnlyCase("conflict").id;
  Do(Night(Each(Some(0, 1), {{"father_family_name", "Anan"}})));
  Do(RevokeRecords{The(register_[0])}, "error");
  Do(DecideCase{conflict, "dismiss"});
  court = {Table(differing, "valid", "ruling", "Court")};
  court.again = true;
  Do(court);
  EXPECT_EQ(Status(register_[0]), "valid");
  EXPECT_EQ(Value(register_[0], "father_family_name"), "Anan");
}

TEST_F(RunLimit, AClerkOverrulesARowAlsoAfterARevocationWasUndone) {
  const Papers paper = Some(0, 1);
  Do(Night(paper, "suspended"));
  Do(UndoPublication{.publication = Do(Night(paper, "revoked")).publication.value(), .yes = true});
  Do(Night(paper, "suspended"));
  Do(ReinstateRecord{The(paper[0])});
  Do(Night(paper, "suspended"));
  EXPECT_EQ(Statuses(paper), "v");
}

TEST_F(RunLimit, AnEmptyCellThatHasWaitedGivesItsSourceNoRightToEmptyTheValue) {
  const auto of_hospital = [&] {
    PublishTable table = Night(Each(Some(0, 1), {{"father_family_name", ""}}));
    Edit(table.mapping, source_, "Hospital");
    Do(table);
  };
  Do(CorrectRecord{The(register_[0]), {"father_family_name=Anan"}});
  of_hospital();
  Do(Night(Each(Some(0, 1), {{"father_family_name", "Anan"}})));
  of_hospital();
  EXPECT_EQ(Value(register_[0], "father_family_name"), "Anan");
}

TEST_F(RunLimit, AnUndoneValueGivesItsSourceNoRightToEmptyIt) {
  const auto of_hospital = [&](const char* name) {
    PublishTable table = Night(Each(Some(0, 1), {{"father_family_name", name}}));
    Edit(table.mapping, source_, "Hospital");
    return Do(table);
  };
  const uint64_t wrong = of_hospital("Wrong").publication.value();
  const PublishTable earlier = Night(Some(0, 1));
  Do(UndoPublication{.publication = wrong, .earlier = earlier.file, .mapping = earlier.mapping, .yes = true});
  EXPECT_EQ(Value(register_[0], "father_family_name"), "Somchai");
  EXPECT_EQ(of_hospital("").corrected, 0U);
  EXPECT_EQ(Value(register_[0], "father_family_name"), "Somchai");
}

TEST_F(RunLimit, AnUndoPutsASuspensionBackWithItsGround) {
  Do(Night(Some(0, 1), "suspended"), "court_order");
  Do(UndoPublication{.publication = Do(Night(Some(0, 2))).publication.value(), .yes = true});
  Do(Night(Some(0, 3)), "lost");
  EXPECT_EQ(Status(register_[0]), "suspended");
}

TEST_F(RunLimit, AnEarlierTableReversesNothing) {
  Do(Night(Some(0, 1), "suspended"));
  Do(Night(Each(Some(1, 2), {{"father_family_name", "Anan"}})));
  const PublishTable saved_again = Night({register_.rbegin(), register_.rend()});
  Edit(saved_again.file, "\n", "\r\n");
  EXPECT_FALSE(Do(saved_again).ok);
  EXPECT_EQ(Status(register_[0]), "suspended");
  EXPECT_EQ(Value(register_[1], "father_family_name"), "Anan");
  EXPECT_TRUE(OnlyCase("past_limit").changes->is_earlier_table);
}

TEST_F(RunLimit, AClerksReissueOutlastsAnEarlierTable) {
  const auto sound = [&] {
    PublishTable table = Night({register_[0], register_[1].With({{"father_family_name", "Anan"}})});
    Edit(table.file, "valid," + Row(register_[0]), "revoked," + Row(register_[0]));
    return Do(table);
  };
  sound();
  ReissueRecord back{The(register_[0])};
  back.decide = "valid";
  Do(back, "court_order");
  EXPECT_FALSE(Do(Night(register_)).ok);
  sound();
  EXPECT_EQ(Status(register_[0]), "valid");
}

TEST_F(RunLimit, NorDoesATableThatWasRefusedAndHasOnlySuspended) {
  const auto mixed = [&] {
    PublishTable table = Night({register_[0], register_[1].With({{"sex", "?!"}}), register_[2]});
    Edit(table.file, "valid," + Row(register_[0]), "suspended," + Row(register_[0]));
    return table;
  };
  PublishTable refused = mixed();
  refused.skip_bad = false;
  EXPECT_FALSE(Do(refused).applied);
  Do(Night(Some(2, 3), "suspended"));
  Do(mixed());
  EXPECT_EQ(Statuses(Some(0, 3)), "svs");
}

TEST_F(RunLimit, AMendedMappingMayReadAnEarlierTableAgain) {
  const PublishTable night = Night(Some(0, 1));
  Do(night);
  const std::string right = "father_family_name = { column = 'father_family_name' }";
  const std::string wrong = "father_family_name = { column = 'given_name' }";
  Edit(night.mapping, right, wrong);
  EXPECT_EQ(Do(night).corrected, 1U);
  Edit(night.mapping, wrong, right);
  EXPECT_EQ(Do(night).corrected, 1U);
}

TEST_F(RunLimit, ATableOfAnOlderMappingReversesNothing) {
  const Papers rows = {birth_, Paper()};
  Do(PublishTable{Table(rows, "valid", "status", source_)});
  Do(Night({birth_}, "suspended"));
  EXPECT_FALSE(Do(Night(rows)).ok);
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(RunLimit, OneConfirmationBringsRevokedRecordsBackWithoutTheirSuspension) {
  Do(DecideCase{HoldRevocations(register_).past_limit_case, "apply"});
  HoldRevocations(register_);
  PublishTable again = Night({register_.rbegin(), register_.rend()});
  again.again = true;
  const uint64_t question = Do(again).past_limit_case;
  EXPECT_EQ(Statuses(register_), "rrrrrrr");
  Do(DecideCase{question, "apply"});
  Do(Night({register_.rbegin(), register_.rend()}));
  EXPECT_TRUE(Do(again).ok);
  EXPECT_EQ(Statuses(register_), "vvvvvvv");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(RunLimit, ARowThatReturnsToAnEmptiedListSuspendsAgain) {
  const auto list = [&] { return Night(Some(0, 1), "suspended", "only_statuses = true"); };
  Do(list());
  Do(ReinstateRecord{The(register_[0])});
  const PublishTable empty = list();
  Edit(empty.file, "suspended," + Row(register_[0]) + "\n", "");
  Do(empty);
  Do(list());
  EXPECT_EQ(Status(register_[0]), "suspended");
}

TEST_F(RunLimit, AListOfStatusesMayRepeatItself) {
  for (const char* const status : {"valid", "suspended", "valid"})
    EXPECT_TRUE(Do(Night(Some(0, 1), status, "only_statuses = true")).ok);
  EXPECT_EQ(Status(register_[0]), "valid");
}

TEST_F(RunLimit, OnlyAFirstTableMayHaveManyNewCancelledRows) {
  for (const bool is_first : {true, false}) {
    PublishTable table = Night(Papers(7), "revoked");
    Edit(table.mapping, source_, "Archive");
    EXPECT_EQ(Do(table).ok, is_first);
  }
}

TEST_F(RunLimit, ACheckForetellsTheQuestion) {
  EXPECT_EQ(ReasonsOf(Do(CheckTable{Night(register_, "revoked")}).warnings), "past_limit");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(RunLimit, AnErasedRecordIsNoExample) {
  Do(Night(Each(register_, {{"father_family_name", "Anan"}})));
  Do(EraseRecords{The(register_[0])});
  EXPECT_EQ(OnlyCase("past_limit").examples->size(), 2U);
}

TEST_F(RunLimit, AConfirmationNeedsTheApprovalThatItsRunThenDoesNot) {
  DemandApproval("revoke");
  const PublishTable night = Night(register_, "revoked");
  const DecideCase confirm{Do(night).past_limit_case, "apply"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", confirm).status()), "approval_needed");
  EXPECT_EQ(OnlyCase("past_limit").requests.size(), 1U);
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  EXPECT_EQ(AsClerk("ana", confirm).status(), absl::OkStatus());
  EXPECT_TRUE(Do(ListRequests()).requests.empty());
  EXPECT_TRUE(Do(night).ok);
  EXPECT_EQ(Statuses(register_), "rrrrrrr");
}

TEST_F(RunLimit, ARequestToConfirmLapsesWithItsQuestion) {
  DemandApproval("revoke");
  const DecideCase confirm{Do(Night(register_, "revoked")).past_limit_case, "apply"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", confirm).status()), "approval_needed");
  Do(Night(register_));
  EXPECT_TRUE(Do(ListRequests()).requests.empty());
}

TEST_F(RunLimit, TheQuestionFollowsAMergeAndAHandOverOnPostgres) {
  HoldRevocations(register_);
  const std::string merged = vault_->profile();
  UseNewVault();
  AddOffices("A,Hill,\nB,Coast,\n");
  MoveToPostgres();
  Do(MergeVaults{.merge = {"A=" + merged}, .yes = true});
  vault_->Do(HandOverRecords{.from = "A", .to = "B", .yes = true});
  EXPECT_EQ(OnlyCase("past_limit").changes->revocations, 7U);
  office_ = "B";
  EXPECT_TRUE(HoldRevocations(register_).held);
  EXPECT_EQ(OnlyCase("past_limit").changes->records, 7U);
  EXPECT_TRUE(Do(Night(register_)).ok);
  EXPECT_EQ(Statuses(register_), "vvvvvvv");
}

}  // namespace
}  // namespace symbolon::app::walk
