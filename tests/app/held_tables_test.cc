// A table is applied whole, or held whole: what counts, what a held table does, and the answers to its question.

#include "office/connectors/watched_folder.h"
#include "tests/app/nightly_jobs.h"

namespace symbolon::app::walk {
namespace {

class HeldTables : public NightlyJobs {
 protected:
  void SetUp() override {
    NightlyJobs::SetUp();
    register_ = Births(8);
    ASSERT_EQ(Complaints(Night(register_)), "");
  }

  static Papers Births(size_t count) {
    Papers births(count);
    for (Paper& one : births)
      one = one.With({{"registration_office", "Nan"},
                      {"mother_family_name", NewName()},
                      {"mother_given_name", NewName()}});
    return births;
  }
  static Papers Joined(Papers papers, const Papers& more) {
    papers.insert(papers.end(), more.begin(), more.end());
    return papers;
  }
  // Changes the first `count` papers.
  static Papers Changed(Papers papers, size_t count,
                        const office::GivenAttributes& changes = {{"sex", "M"}}) {
    for (size_t i = 0; i < count; ++i) papers.at(i) = papers[i].With(changes);
    return papers;
  }
  static Papers Exchanged(Papers papers, const std::string& one, const std::string& other) {
    for (Paper& paper : papers) std::swap(paper.values.at(one), paper.values.at(other));
    return papers;
  }
  static Papers Renumbered(Papers papers) {
    for (Paper& one : papers) one = one.Again();
    return papers;
  }
  Papers Part(ptrdiff_t from, ptrdiff_t to) const {
    return {register_.begin() + from, register_.begin() + to};
  }

  // Rows without a letter are valid.
  PublishTable Night(const Papers& papers, std::string statuses = "", const std::string& settings = "") {
    statuses.resize(papers.size(), 'v');
    return Job("Register", papers, statuses, "keep_years = 100\n" + settings);
  }
  office::WaitingChanges Waiting() { return OnlyCase("past_limit").changes.value(); }
  void Answer(const std::string& word, const std::string& attribute = "") {
    Do(DecideCase{.id = OnlyCase("past_limit").id, .answer = word, .attribute = attribute});
  }
  bool DoctorFindsHeldTable() {
    return std::ranges::count(Do(RunCheckup{.reads_whole_vault = true}).faults, "held_table",
                              &api::Warning::reason) > 0;
  }
  PublishWatchedFile::Reply Drop(const PublishTable& table) {
    const auto folder = office::WatchedFolder::Open({vault_->PathOf("watched"), table.mapping}).value();
    const std::string file = vault_->PathOf("watched/publishing/" + NewNumber() + ".csv");
    std::filesystem::rename(std::string(table.file), file);
    return Do(PublishWatchedFile{*folder, file});
  }

  Papers register_;
};

TEST(Allowance, GrowsWithTheRecordsAndTheDaysSinceTheLastTableUpToAMonth) {
  const auto after = [](uint64_t hours, uint64_t records) {
    const office::RunMemory memory{.last_table_ms = 1};
    return office::DefaultAllowance(records, memory.AllowanceDays(1 + hours * office::kMsOfHour));
  };
  EXPECT_EQ(after(0, 999), 5U);
  EXPECT_EQ(after(24, 1000), 6U);
  EXPECT_EQ(after(7 * 24 - 1, 10'000), 75U);
  EXPECT_EQ(after(400UL * 24, 10'000), 315U);
  EXPECT_EQ(office::RunMemory().AllowanceDays(1000 * office::kMsOfHour), 1U);
}

TEST_F(HeldTables, EachKindAllowsFiveChangesAndADayLaterFiveMore) {
  const Papers more = Births(16);
  Do(Night(more, "sssssvvvvvvvvvvv"));
  Papers rows = Joined(Joined(Changed(register_, 5), more), Renumbered(Part(3, 8)));
  const TableReport report = Do(Night(rows, "vvvvvvvv" + std::string("vvvvvrrrrrsssss")));
  EXPECT_TRUE(Says(
      report,
      {{"ok", true}, {"corrected", 5}, {"statuses", {{"revoked", 5}, {"suspended", 5}, {"reinstated", 5}}}}));
  HoursPass("Register", 19);
  EXPECT_TRUE(Do(Night(Changed(Part(0, 3), 3, {{"registration_office", "Tak"}}))).held);
  HoursPass("Register", 2);
  EXPECT_EQ(Do(Night(Changed(Part(0, 3), 3, {{"registration_office", "Tak"}}))).corrected, 3U);
}

TEST_F(HeldTables, AMonthlyExportHasAMonthsAllowanceWhichAHeldTableDoesNotUseUp) {
  Do(Job("Archive", Births(100 - register_.size())));
  HoursPass("Register", 29UL * 24);
  EXPECT_TRUE(Do(Night(Changed(register_, 8))).held);
  EXPECT_EQ(Waiting().limit, 7U);
  EXPECT_EQ(Do(Night(Changed(Part(0, 4), 4))).corrected, 4U);
  EXPECT_EQ(Do(Night(Changed(Part(4, 7), 3))).corrected, 3U) << "The parts of an export share its allowance.";
  EXPECT_TRUE(Do(Night(Changed(Part(7, 8), 1))).held);
}

TEST_F(HeldTables, AHeldRowDoesNotRenewARevocationThatAClerkHasOverruled) {
  Do(Night(register_, "r"));
  ReissueRecord overruling{The(register_[0])};
  overruling.decide = "valid";
  Do(overruling, "court_order");
  EXPECT_TRUE(Do(Night(Changed(register_, 8), "r")).held);
  Do(Night(register_, "r"));
  EXPECT_NE(Status(register_[0]), "revoked");
}

TEST_F(HeldTables, ExchangedColumnsAttestNoNewRowAndTheSoundTableGoesThrough) {
  const Papers newborn = Births(2), sound = Joined(register_, newborn);
  const TableReport report = Do(Night(Exchanged(sound, "family_name", "given_name")));
  EXPECT_TRUE(Says(report, {{"held", true}, {"applied", false}, {"attested", 0}, {"publication", nullptr}}));
  EXPECT_EQ(report.exit_code(), kBadInput);
  EXPECT_EQ(Waiting().new_rows, 2U);
  EXPECT_EQ(Statuses(newborn), "--");
  EXPECT_EQ(Complaints(Night(sound)), "question_ended");
  EXPECT_EQ(Value(newborn[0], "family_name"), newborn[0].values.at("family_name"));
}

TEST_F(HeldTables, AnOlderMappingWithoutANameHasTheLimitToo) {
  has_default_limit_ = true;
  const Papers births = Births(6);
  Do(PublishTable{Table(births)});
  EXPECT_TRUE(Do(PublishTable{Table(Exchanged(births, "family_name", "given_name"))}).held);
  const Papers narrower = Changed(births, 6, {{"sex", "M"}, {"birth_place", "Nan"}});
  EXPECT_TRUE(Do(PublishTable{Table(narrower)}).held) << "An edited mapping is a first table.";
}

TEST_F(HeldTables, RowsOfOtherPeopleHoldTheFewThatWouldPass) {
  Papers spoilt = Changed(register_, 2);
  for (size_t i = 2; i < spoilt.size(); ++i)
    spoilt[i] =
        spoilt[i].With({{"family_name", NewName()}, {"given_name", NewName()}, {"birth_date", "1990-03-04"}});
  EXPECT_TRUE(Do(Night(spoilt)).held);
  EXPECT_TRUE(Says(Waiting(), {{"misfits", 6}, {"corrections", 2}}));
  EXPECT_EQ(Value(register_[0], "sex"), "F");
  EXPECT_EQ(Complaints(Night(register_)), "question_ended");
}

TEST_F(HeldTables, ChildrenAreNotRegisteredAsTheirMothers) {
  const Papers spoilt =
      Exchanged(Exchanged(register_, "family_name", "mother_family_name"), "given_name", "mother_given_name");
  EXPECT_TRUE(Do(Night(spoilt)).held);
  EXPECT_EQ(Complaints(Night(register_)), "question_ended");
}

TEST_F(HeldTables, AMisfitCountsOnlyUntilItsRunIsApplied) {
  Papers rows = register_;
  for (const auto& [from, to] : {std::pair(0UL, 4UL), {4UL, 8UL}}) {
    for (size_t i = from; i < to; ++i)
      rows[i] =
          rows[i].With({{"family_name", NewName()}, {"given_name", NewName()}, {"birth_date", "1990-03-04"}});
    EXPECT_TRUE(Says(Do(Night(rows)), {{"held", false}, {"refused", to}}));
    HoursPass("Register", 24);
  }
}

TEST_F(HeldTables, ARegisterIsNotPublishedTwiceUnderOtherNumbers) {
  Papers births = Births(8);
  for (Paper& one : births) one.values["mother_personal_number"] = NewNumber();
  Do(Night(births));
  const Papers again = Exchanged(births, "registration_number", "mother_personal_number");
  for (const char* const source : {"Register", "Another"}) {
    EXPECT_TRUE(Do(Job(source, again)).held) << source;
    EXPECT_EQ(Waiting().misfits, 8U);
    Answer("discard");
  }
  EXPECT_EQ(Statuses(again), "--------");
}

TEST_F(HeldTables, OnlyAFirstTablesNewRowsMayRepeatEachOther) {
  for (const bool is_first : {true, false}) {
    const Papers births = Births(6);
    EXPECT_EQ(Do(Job("Archive", Joined(births, Renumbered(births)))).held, !is_first);
  }
}

TEST_F(HeldTables, NewRowsThatArriveSuspendedDoNotCount) {
  const Papers births = Births(6);
  EXPECT_EQ(Complaints(Night(births, "ssssss")), "");
  EXPECT_EQ(Statuses(births), "ssssss");
}

TEST_F(HeldTables, ASpoiltStatusColumnTurnsNothingRedAndFailsDoctorUntilSomebodyAnswers) {
  for (const std::string statuses : {"ssssssss", "rrrrrrrr"}) {
    EXPECT_EQ(Do(Night(register_, statuses)).exit_code(), kBadInput);
    EXPECT_EQ(Statuses(register_), "vvvvvvvv");
    EXPECT_EQ(Waiting().not_suspended, 8U);
    EXPECT_TRUE(DoctorFindsHeldTable());
    Answer("discard");
    EXPECT_FALSE(DoctorFindsHeldTable());
  }
}

TEST_F(HeldTables, ConfirmedRevocationsAreRedBeforeTheirTableComesAgain) {
  Do(Night(register_, "rrrrrrs"));
  Answer("apply");
  EXPECT_EQ(Statuses(register_), "sssssssv");
  EXPECT_EQ(Complaints(Night(register_, "rrrrrrs")), "");
  EXPECT_EQ(Statuses(register_), "rrrrrrsv");
}

TEST_F(HeldTables, AFewEndingRowsSuspendProvisionallyAndNothingIsLifted) {
  Do(Night(register_, "vvs"));
  const TableReport report = Do(Night(Changed(register_, 8), "rsv"));
  EXPECT_TRUE(
      Says(report, {{"held", true}, {"statuses", {{"revoked", 0}, {"suspended", 2}, {"reinstated", 0}}}}));
  EXPECT_EQ(Statuses(register_), "sssvvvvv");
  EXPECT_EQ(Waiting().provisional, 2U);
  EXPECT_FALSE(DoctorFindsHeldTable());
  Answer("discard");
  EXPECT_EQ(Statuses(register_), "vvsvvvvv");
  EXPECT_EQ(Complaints(Night(register_, "rss")), "") << "The discarded table has overruled no row.";
  EXPECT_EQ(Statuses(register_), "rssvvvvv");
}

TEST_F(HeldTables, HeldTablesOfOneDayShareTheirProvisionalSuspensions) {
  const Papers spoilt = Changed(register_, 8);
  Do(Night(spoilt, "ssss"));
  Do(Night(spoilt, "vvvvssss"));
  EXPECT_EQ(Statuses(register_), "ssssvvvv");
  EXPECT_TRUE(DoctorFindsHeldTable());
}

TEST_F(HeldTables, AValidRowLiftsProvisionalSuspensionsOutsideAnyCountAndLeavesOtherCauses) {
  Do(SuspendRecord{The(register_[0])}, "court_order");
  EXPECT_TRUE(Do(PoliceList(register_, "ssssssss")).held);
  EXPECT_EQ(Statuses(register_), "ssssssss");
  Do(Night(register_));
  EXPECT_EQ(Statuses(register_), "ssssssss") << "The register is another source.";
  EXPECT_TRUE(Do(Job("Police", register_, "", "only_statuses = true\nchange_limit = 0")).ok);
  EXPECT_EQ(Statuses(register_), "svvvvvvv");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(HeldTables, AConfirmedSuspensionReplacesTheProvisionalOne) {
  Do(PoliceList(register_, "ssssssss"));
  Answer("apply");
  EXPECT_TRUE(Do(PoliceList(register_, "ssssssss")).ok);
  EXPECT_TRUE(Do(PoliceList(register_, "vvvvvvvv")).held);
  Answer("discard");
  EXPECT_EQ(Statuses(register_), "ssssssss");
}

TEST_F(HeldTables, AHeldTableMarksNoRowAsAbsentAndIsNoEarlierTable) {
  Do(Night(register_, "vvvvvvvs"));
  Do(ReinstateRecord{The(register_[7])});
  const Papers spoilt = Changed(Part(0, 6), 6);
  EXPECT_TRUE(Do(Night(spoilt)).held);
  Answer("discard");
  Do(Night(Changed(register_, 1, {{"sex", "X"}}), "vvvvvvvs"));
  EXPECT_EQ(Status(register_[7]), "valid");
  EXPECT_EQ(Do(Night(spoilt, "", "change_limit = 10")).corrected, 6U);
}

TEST_F(HeldTables, AnOldExportIsHeldAndTodaysLiftsItsSuspension) {
  const Papers today = Joined(register_, Births(1));
  Do(Night(register_, "s"));
  PublishTable released = Night(today);
  released.name = "today.csv";
  Do(released);
  EXPECT_TRUE(Do(Night(register_, "s")).held);
  const ShownCase question = OnlyCase("past_limit");
  EXPECT_TRUE(Says(
      *question.changes,
      {{"is_earlier_table", true}, {"tables/0/name", "Register.csv"}, {"later_table/name", "today.csv"}}));
  EXPECT_THAT(question.sentence, HasSubstr("Either may be the right one."));
  EXPECT_EQ(Complaints(Night(today)), "question_ended");
  EXPECT_EQ(Status(register_[0]), "valid");
}

TEST_F(HeldTables, AnEarlierTableGoesThroughOnceItIsConfirmed) {
  Do(Night(register_, "s"));
  EXPECT_TRUE(Do(Night(register_)).held);
  Answer("apply");
  for (int night = 0; night < 2; ++night) EXPECT_EQ(Complaints(Night(register_)), "");
  EXPECT_EQ(Status(register_[0]), "valid");
}

TEST_F(HeldTables, ARenamedOfficeIsKeptWithoutBlockingOtherChanges) {
  const Papers newborn = Changed(Births(1), 1, {{"registration_office", "Nan City"}});
  const Papers rows =
      Joined(Changed(Changed(register_, 8, {{"registration_office", "Nan City"}}), 1), newborn);
  Do(Night(rows));
  const ShownCase question = OnlyCase("past_limit");
  const ShownCase::Example& example = question.examples->at(0);
  EXPECT_EQ(example.record.attributes.at("registration_office"), "Nan");
  EXPECT_EQ(example.row->attributes.at("registration_office"), "Nan City");
  EXPECT_THAT(Complaint(DecideCase{question.id, "keep-published"}), HasSubstr("--attribute"));
  Answer("keep-published", "registration_office");
  EXPECT_TRUE(Says(Do(Night(rows)), {{"ok", true}, {"corrected", 1}, {"attested", 2}}));
  EXPECT_EQ(Value(register_[0], "registration_office") + Value(register_[0], "sex"), "NanM");
  EXPECT_EQ(Value(newborn[0], "registration_office"), "Nan City");
  EXPECT_EQ(Complaints(Night(rows)), "");
  EXPECT_EQ(Do(Night(Changed(rows, 1, {{"registration_office", "Tak"}}))).corrected, 1U);
}

// A suspended row ends its batch, so the next row is compared twice.
TEST_F(HeldTables, ACorrectionWithAKeptValueVerifies) {
  const Papers rows = Changed(Changed(register_, 8, {{"registration_office", "Tak"}}), 2);
  Do(Night(rows, "s"));
  Answer("keep-published", "registration_office");
  EXPECT_EQ(Do(Night(rows, "s")).corrected, 2U);
  EXPECT_EQ(Verify(CodeOf(register_[1])).exit_code(), kOk);
}

TEST_F(HeldTables, KeepingOneAttributeConfirmsNoOtherChange) {
  const Papers rows = Changed(Changed(register_, 8, {{"registration_office", "Tak"}}), 6);
  Do(Night(rows));
  Answer("keep-published", "registration_office");
  EXPECT_TRUE(Do(Night(rows)).held);
  EXPECT_TRUE(Says(Waiting(), {{"corrections", 6}, {"attributes/0/name", "sex"}, {"attributes/1", nullptr}}));
}

TEST_F(HeldTables, LiftingProvisionalSuspensionsByAnAnswerNeedsTheApprovalOfAReinstatement) {
  DemandApproval("reinstate");
  const DecideCase discard{Do(PoliceList(register_, "ssssssss")).past_limit_case, "discard"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", discard).status()), "approval_needed");
  EXPECT_EQ(Statuses(register_), "ssssssss");
  if (!AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).value().carried_out) {
    EXPECT_EQ(AsClerk("ana", discard).status(), absl::OkStatus());
  }
  EXPECT_EQ(Statuses(register_), "vvvvvvvv");
  EXPECT_TRUE(Do(ListRequests()).requests.empty());
}

TEST_F(HeldTables, ConfirmingSuspensionsNeedsTheirApproval) {
  DemandApproval("suspend");
  const PublishTable night = Night(register_, "ssssssss");
  const DecideCase confirm{Do(night).past_limit_case, "apply"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", confirm).status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  EXPECT_EQ(AsClerk("ana", confirm).status(), absl::OkStatus());
  EXPECT_TRUE(Do(night).ok);
  EXPECT_EQ(Statuses(register_), "ssssssss");
}

TEST_F(HeldTables, AnApprovalOutlastsTheRepetitionOfItsTable) {
  DemandApproval("suspend");
  const PublishTable night = Night(register_, "ssssssss");
  const DecideCase confirm{Do(night).past_limit_case, "apply"};
  Do(Job("Other", Changed(Part(0, 1), 1), "v", "keep_years = 100\n"));
  EXPECT_EQ(ReasonOf(AsClerk("ana", confirm).status()), "approval_needed");
  EXPECT_EQ(Do(Night(Changed(register_, 1), "ssssssss")).past_limit_case, confirm.id);
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  EXPECT_EQ(AsClerk("ana", confirm).status(), absl::OkStatus());
}

TEST_F(HeldTables, AStrangersRowDoesNotReplaceTheHeldRowOfItsNumber) {
  Do(Night(register_, "ssssssss"));
  Paper stranger = Births(1)[0].With(
      {{"birth_date", "1961-02-03"}, {"registration_number", register_[0].values.at("registration_number")}});
  Do(Night({stranger}));
  EXPECT_EQ(Waiting().suspensions, 8U);
}

TEST_F(HeldTables, TheSoundTableGoesThroughAfterAnUndoOfWrongNewRows) {
  const Papers newborn = Births(6);
  const TableReport wrong = Do(Night(Joined(register_, Exchanged(newborn, "family_name", "given_name"))));
  Do(Undoing(wrong));
  EXPECT_EQ(Complaints(Night(Joined(register_, newborn))), "");
  EXPECT_EQ(Statuses(newborn), "vvvvvv");
}

TEST_F(HeldTables, UndoingTheTableThatLiftedProvisionalSuspensionsSuspendsAgain) {
  EXPECT_TRUE(Do(PoliceList(register_, "ssssssss")).held);
  const TableReport wrong = Do(PoliceList(register_, "vvvvvvvv"));
  ASSERT_EQ(Statuses(register_), "vvvvvvvv");
  Do(Undoing(wrong));
  EXPECT_EQ(Statuses(register_), "ssssssss");
}

TEST_F(HeldTables, UndoingATableThatRepeatedHeldRowsLeavesTheirSuspensions) {
  EXPECT_TRUE(Do(PoliceList(register_, "ssssssrs")).held);
  Do(Undoing(Do(PoliceList(Part(5, 7), "sr"))));
  EXPECT_EQ(Statuses(register_), "ssssssss");
}

TEST_F(HeldTables, UndoingALaterTableLeavesTheSuspensionThatReplacedAProvisionalOne) {
  EXPECT_TRUE(Do(PoliceList(register_, "ssssssss")).held);
  Do(PoliceList(Part(0, 1), "s"));
  Do(Undoing(Do(PoliceList(Part(0, 2), "ss"))));
  EXPECT_EQ(Statuses(register_), "ssssssss");
}

TEST_F(HeldTables, UndoingTheConfirmedTableItselfLiftsItsSuspensions) {
  const PublishTable table = Night(register_, "ssssssss");
  Do(DecideCase{Do(table).past_limit_case, "apply"});
  Do(Undoing(Do(table)));
  EXPECT_EQ(Statuses(register_), "vvvvvvvv");
}

TEST_F(HeldTables, AnUndoEndsTheHeldCorrectionsThatItHasMade) {
  const Papers wrong = Changed(register_, 4);
  const uint64_t publication = Do(Night(wrong)).publication.value();
  const PublishTable sound = Night(register_);
  EXPECT_TRUE(Do(sound).held);
  Do(UndoPublication{
      .publication = publication, .earlier = sound.file, .mapping = sound.mapping, .yes = true});
  EXPECT_EQ(Value(register_[0], "sex"), "F");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(HeldTables, ADaysDifferencesOutlastLaterTablesUntilTheyArePublished) {
  const Papers monday = Joined(Changed(Part(0, 6), 6), Births(1));
  Do(Night(monday));
  EXPECT_EQ(Complaints(Night(Births(1))), "question_waits case:past_limit");
  EXPECT_TRUE(Says(Waiting(), {{"corrections", 6}, {"new_rows", 1}}));
  Answer("apply");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  Do(Night(Births(1)));
  const ShownCase reminder = OnlyCase("past_limit");
  EXPECT_TRUE(reminder.changes->is_answered);
  EXPECT_EQ(reminder.answers.size(), 1U);
  EXPECT_EQ(Do(Night(monday)).attested, 7U);
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(HeldTables, TheQuestionLastsAsLongAsAProvisionalSuspension) {
  Do(Night(Changed(register_, 8), "s"));
  Do(Night(Changed(register_, 8)));
  Do(Night(Part(1, 8)));
  EXPECT_EQ(Waiting().provisional, 1U);
  EXPECT_EQ(Complaints(Night(Part(0, 1))), "question_ended");
  EXPECT_EQ(Statuses(register_), "vvvvvvvv");
}

TEST_F(HeldTables, AWatchedFolderCorrectsNothingAndSuspendsACancelledRecordUntilAClerkAnswers) {
  const Papers newborn = Births(1);
  const auto reply = Drop(Night(Joined(Changed(register_, 1), newborn), "vr"));
  EXPECT_TRUE(Says(reply, {{"held", false}, {"attested", 1}, {"refused", 1}}));
  EXPECT_EQ(Value(register_[0], "sex"), "F");
  EXPECT_EQ(Status(register_[1]), "suspended");
  Answer("apply");
  EXPECT_EQ(Status(register_[1]), "revoked");

  Drop(Night(Part(2, 3), "r"));
  Drop(Night(Part(2, 3)));
  EXPECT_EQ(Status(register_[2]), "valid");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(HeldTables, AnEarlierTableLiftsNoConfirmedCancellationButANewOneDoes) {
  Do(Night(register_, "rrrrrrv"));
  Answer("apply");
  Do(Night(register_));
  EXPECT_EQ(Statuses(register_), "ssssssvv");
  EXPECT_EQ(Waiting().revocations, 6U);
  Do(Night(Part(0, 1)));
  EXPECT_EQ(Statuses(register_), "vsssssvv");
  Do(Night(register_, "vrrrrr"));
  EXPECT_EQ(Statuses(register_), "vrrrrrvv");
}

TEST_F(HeldTables, ADuplicateThatWasSuspendedProvisionallyStillGivesItsSurvivorACase) {
  const Papers duplicate = Renumbered(Part(0, 1));
  Do(Night(duplicate));
  Drop(Night(duplicate, "s"));
  Do(RevokeDuplicates{{{.attestation = {AttestationOf(duplicate[0])}}, true}, AttestationOf(register_[0])});
  Do(Night(register_));
  ASSERT_EQ(Status(register_[0]), "valid");
  Do(Night(duplicate, "s"));
  EXPECT_EQ(std::ranges::count(Do(ListCases()).cases, "duplicate_ended", &ShownCase::reason), 1);
}

TEST_F(HeldTables, AWrongTableAlsoFreesTheSurvivorOfADuplicateThatItHasSuspended) {
  const Papers duplicate = Renumbered(Part(0, 1));
  Do(Night(duplicate));
  Drop(Night(duplicate, "s"));
  Do(RevokeDuplicates{{{.attestation = {AttestationOf(duplicate[0])}}, true}, AttestationOf(register_[0])});
  ASSERT_EQ(Status(register_[0]), "suspended");
  Answer("discard");
  EXPECT_EQ(Status(register_[0]), "valid");
}

TEST_F(HeldTables, AnEntryThatAWatchedFolderRestoresOpensACase) {
  Drop(Night(Part(0, 1), "r"));
  Answer("apply");
  Drop(Night(Part(0, 1)));
  EXPECT_EQ(Complaints(Night(Part(1, 2))), "case:restored");
  EXPECT_EQ(Status(register_[0]), "revoked");
}

TEST_F(HeldTables, AWatchedFolderHoldsASpoiltFileWhole) {
  const Papers newborn = Births(1);
  EXPECT_TRUE(Says(Drop(Night(Joined(Changed(register_, 8), newborn))), {{"ok", false}, {"held", true}}));
  EXPECT_EQ(Statuses(newborn), "-");
}

TEST_F(HeldTables, FormsHaveNoLimit) {
  for (const Paper& one : register_) Do(CorrectRecord{The(one), {"sex=M"}});
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

}  // namespace
}  // namespace symbolon::app::walk
