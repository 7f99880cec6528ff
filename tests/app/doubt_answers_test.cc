// A doubt holds its rows, and one answer settles it (docs/reference/tables.md#doubts).

#include "app/admin/backups.h"
#include "tests/app/nightly_jobs.h"

namespace symbolon::app::walk {
namespace {

class DoubtAnswers : public NightlyJobs {
 protected:
  static Paper Child(const std::string& father = NewName()) {
    return Paper().With({{"father_family_name", father}});
  }
  static Papers Fathered(Papers papers, const std::string& father) {
    for (Paper& one : papers) one.values["father_family_name"] = father;
    return papers;
  }
  PublishTable Night(const Papers& papers, const std::string& statuses = "",
                     const std::string& settings = "") {
    return Job("Register", papers, statuses, "keep_years = 100\n" + settings);
  }
  // Publishes with a person's answer about the fathers.
  TableReport Answering(const std::string& answer, PublishTable job) {
    job.doubts = {{"father_family_name", "looks_like_none", answer}};
    return Do(job);
  }
  // Publishes the rows as they stand, as a release without doubts has done.
  void PublishUnasked(const Papers& papers) {
    PublishTable job = Night(papers);
    for (const auto& [column, value] : papers[0].values)
      job.doubts.push_back({column, "looks_like_none", "real"});
    ASSERT_EQ(Do(job).attested, papers.size());
    const auto vault = vault_->Open();
    office::RunMemories memories(*vault, *identity::FindRecordType("birth"), office::kWholeAgency);
    const auto forget = [](office::RunMemory& memory) {
      memory.doubt_answers.clear();
      return absl::OkStatus();
    };
    ASSERT_TRUE(memories.Change("Register", forget).ok());
  }
  void Answer(const std::string& word) { Do(DecideCase{OnlyCase("doubt").id, word}); }
  std::string Father(const Paper& paper) { return Value(paper, "father_family_name"); }
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }
};

TEST_F(DoubtAnswers, TheOtherRowsTakeEffectAndOneTaskAsksAboutTheColumn) {
  const Papers rows = {Child(), Child("NULL"), Child("NULL"), Child("Unknown")};
  PublishTable job = Night(rows);
  job.skip_bad = false;
  const TableReport strict = Do(job);
  EXPECT_TRUE(Says(strict, {{"applied", true}, {"attested", 1}, {"in_doubt", 3}, {"decisions/count", 1}}));
  EXPECT_EQ(strict.exit_code(), 2);
  EXPECT_THAT(ReplyJson(strict).dump(), testing::Not(HasSubstr(rows[1].values.at("family_name"))));
  const uint64_t id = OnlyCase("doubt").id;

  const TableReport lenient = Do(Night(rows));
  EXPECT_EQ(lenient.exit_code(), 0);
  EXPECT_TRUE(Says(lenient, {{"decisions/count", 1}}));
  EXPECT_EQ(Statuses(rows), "v---");
  EXPECT_TRUE(Says(OnlyCase("doubt"), {{"id", id},
                                       {"doubt/column", "father_family_name"},
                                       {"doubt/rows", 3},
                                       {"doubt/texts", 2},
                                       {"doubt/examples/1/value", "Unknown"}}));
}

TEST_F(DoubtAnswers, APersonCalledNullIsRegisteredAndNextYearsNullIsStillHeld) {
  Papers rows = {Paper().With({{"family_name", "NULL"}})};
  Do(Night(rows));
  Answer("real");
  EXPECT_EQ(Complaints(Night(rows)), "");
  rows.push_back(Paper().With({{"family_name", "NULL"}}));
  Do(Night(rows));
  EXPECT_EQ(Statuses(rows), "v-");
  Answer("none");
  Do(Night(rows));
  EXPECT_EQ(Value(rows[0], "family_name"), "NULL");
  EXPECT_EQ(Value(rows[1], "family_name"), rows[1].values.at("given_name"));
}

TEST_F(DoubtAnswers, AnOpenDoubtOutlastsANewKeyOfTheVault) {
  const Papers rows = {Child("NULL")};
  Do(Night(rows));
  Do(RekeyVault{true});
  Answer("none");
  Do(Night(rows));
  EXPECT_EQ(Statuses(rows), "v");
}

TEST_F(DoubtAnswers, AFatherWhomTheInformantRefusedToNameIsHeld) {
  const Papers rows = {Child("Refused"), Child("Declined"), Child()};
  Do(Night(rows));
  EXPECT_EQ(Statuses(rows), "--v");
}

TEST_F(DoubtAnswers, NoneAndLeaveOutCoverLaterRowsWithTheSameText) {
  Papers rows = {Child("NULL")};
  Do(Night(rows));
  Answer("none");
  rows.push_back(Child("Unknown"));
  Do(Night(rows));
  Answer("leave-out");
  rows.insert(rows.end(), {Child("NULL"), Child("Unknown")});
  EXPECT_EQ(Complaints(Night(rows)), "");
  EXPECT_EQ(Statuses(rows), "v-v-");
  EXPECT_EQ(Father(rows[0]) + Father(rows[2]), "");
}

TEST_F(DoubtAnswers, ARealTextCoversLaterRowsUnlessItMayMeanNone) {
  Do(Night({Child("Torvik/Torvig")}));
  Answer("real");
  const Papers rows = {Child("Torvik/Torvig"), Child("Mesk/Mesc")};
  Do(Night(rows));
  EXPECT_EQ(Statuses(rows), "v-");
}

TEST_F(DoubtAnswers, APersonsAnswerLastsButOnlyForTheTextsThatWereAskedAbout) {
  const Paper old = Child("Unknown");
  PublishUnasked({old});
  EXPECT_EQ(Answering("none", Night({old, Child("NULL")})).attested, 1U);
  const Papers later = {Child("NULL"), Child("Unknown")};
  Do(Night(later));
  EXPECT_EQ(Statuses(later), "v-");
}

TEST_F(DoubtAnswers, AnUnchangedRowIsNotHeldAndNoneLeavesItAlone) {
  const Papers rows = {
      Child("NULL"),
      Paper().With({{"family_name", "NULL"}, {"given_name", "NULL"}, {"father_family_name", ""}})};
  PublishUnasked(rows);
  for (const char* const settings : {"", "doubts.looks_like_none = 'none'"})
    EXPECT_TRUE(Says(Do(Night(rows, "", settings)), {{"unchanged", 2}, {"refused", 0}})) << settings;
  Do(Night({rows[0].With({{"sex", "M"}})}, "", "doubts.looks_like_none = 'none'"));
  EXPECT_EQ(Value(rows[0], "sex") + Father(rows[0]), "MNULL");
}

TEST_F(DoubtAnswers, ARowThatNoneLeavesWithoutANameIsRefusedButStopsNoOther) {
  const Papers rows = {Paper(), Paper().With({{"family_name", "NULL"}, {"given_name", "NULL"}})};
  PublishTable job = Night(rows, "", "doubts.looks_like_none = 'none'");
  job.skip_bad = false;
  EXPECT_EQ(RefusedLines(Do(job)), "3:no_name");
  EXPECT_EQ(Statuses(rows), "v-");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(DoubtAnswers, AHeldRowStillSuspendsAndRevokesButLiftsNothing) {
  const Papers rows = {Child("Tendai"), Child("Farai"), Child("Kuda")};
  Do(Night(rows, "vvs"));
  Do(Night(Fathered(rows, "NULL"), "srv"));
  EXPECT_EQ(Statuses(rows), "srs");
  EXPECT_EQ(Father(rows[0]), "Tendai");
  // The mended export ends the question.
  Do(Night(rows, "srv"));
  EXPECT_EQ(Statuses(rows), "srv");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(DoubtAnswers, HeldRowsThatWouldChangeTheirRecordsAreMisfits) {
  Papers rows;
  for (int i = 0; i < 6; ++i) rows.push_back(Child());
  Do(Night(rows));
  EXPECT_TRUE(Do(Night(Fathered(rows, "NULL"))).held);
  EXPECT_EQ(OnlyCase("past_limit").changes->misfits, 6U);
  Do(DecideCase{
      .id = OnlyCase("past_limit").id, .answer = "keep-published", .attribute = "father_family_name"});
  EXPECT_TRUE(Says(Do(Night(Fathered(rows, "NULL"))), {{"unchanged", 6}, {"refused", 0}}));
}

TEST_F(DoubtAnswers, AnAnswerOutlastsTheHoldOfItsTable) {
  Papers rows;
  for (int i = 0; i < 6; ++i) rows.push_back(Child());
  Do(Night(rows));
  EXPECT_TRUE(Answering("none", Night(Fathered(rows, "NULL"))).held);
  Do(DecideCase{OnlyCase("past_limit").id, "apply"});
  EXPECT_EQ(Do(Night(Fathered(rows, "NULL"))).corrected, 6U);
}

TEST_F(DoubtAnswers, AMappingAnswersForAllColumnsOrForOneByEitherOfItsNames) {
  for (const std::string statement :
       {"= 'none'", "= { father_family_name = 'none' }", "= { second = 'none' }",
        "= { 'father_family_name+Second' = 'none' }"}) {
    const Paper row = Child("NULL").With({{"Second", "Soto"}});
    const PublishTable job = Night({row}, "", "doubts.looks_like_none " + statement);
    Edit(job.mapping, "column = 'father_family_name'", "columns = ['father_family_name', 'Second']");
    const bool names_other_part = statement.contains("second");
    ASSERT_EQ(Do(job).attested, names_other_part ? 0U : 1U) << statement;
    EXPECT_EQ(names_other_part ? "Soto" : Father(row), "Soto");
  }
}

TEST_F(DoubtAnswers, AMappingCannotCallEveryNullRealNorEmptyANumber) {
  for (const auto& [statement, complaint] : {std::pair("looks_like_none = 'real'", "cannot be real"),
                                             {"struck_row = 'none'", "cannot be none"},
                                             {"needs_latin = 'real'", "is not the name of a doubt"},
                                             {"struck_row = 'yes'", "must be one of"}})
    EXPECT_THAT(Complaint(Night({Child()}, "", std::string("doubts.") + statement)), HasSubstr(complaint));
  EXPECT_EQ(
      Do(Night({Child().With({{"registration_number", "17/PeÃ±a"}})}, "", "doubts.damaged_letters = 'none'"))
          .in_doubt,
      1U);
  EXPECT_EQ(ReasonsOf(Do(ListCases()).cases), "doubt");
  EXPECT_THAT(Complaint(DecideCase{OnlyCase("doubt").id, "none"}), HasSubstr("real"));
}

TEST_F(DoubtAnswers, DailyDifferencesShareOneCaseWhichAsksForTheirTablesAgain) {
  const Papers rows = {Child("NULL"), Child("NULL")};
  Do(Night({rows[0]}));
  const uint64_t first = OnlyCase("doubt").id;
  Do(Night({rows[1]}));
  EXPECT_EQ(OnlyCase("doubt").doubt->rows, 2U);
  EXPECT_EQ(Outcome(DecideCase{first, "real"}), "waits_no_more");
  Answer("real");
  Do(Night({Child()}));
  OnlyCase("past_limit");
  EXPECT_EQ(Do(Night(rows)).attested, 2U);
  EXPECT_TRUE(HasNoCase());
}

TEST_F(DoubtAnswers, AnOlderTableBringsOnlyItsReleasedRows) {
  const Papers rows = {Child(), Child("NULL"), Child("NULL")};
  Do(Night(rows));
  Do(Night({rows[0], rows[1]}, "ss"));
  Answer("none");
  Do(Night({Child()}));
  EXPECT_EQ(OnlyCase("past_limit").changes->tables.size(), 2U);
  EXPECT_TRUE(Says(Do(Night(rows)), {{"held", false}, {"attested", 1}}));
  EXPECT_EQ(Statuses(rows), "s-v");
  Do(Night({rows[0], rows[1]}, "ss"));
  EXPECT_EQ(Statuses(rows), "ssv");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(DoubtAnswers, NoneForLostLettersTakesNoOtherRecordsName) {
  Papers rows = {Child("Pe?a"), Child("Peña")};
  Do(Night(rows));
  Answer("none");
  Do(Night(Fathered(rows, "Pe?a")));
  EXPECT_EQ(Statuses(rows) + Father(rows[1]), "vvPeña");
}

TEST_F(DoubtAnswers, APublishedEntryThatIsMarkedAsCancelledGetsACase) {
  const Papers rows = {Child("Lara")};
  Do(Night(rows));
  Do(Night(Fathered(rows, "Lara (аннулировано)"), "", "[doubts]\nmarked_row = 'leave_out'"));
  EXPECT_EQ(OnlyCase("ended_in_other_register").not_applied, "doubtful_row");
}

TEST_F(DoubtAnswers, OtherWordsForNoneAndMarksHoldTheirRowsToo) {
  Papers rows;
  for (const char* const text :
       {"Null", "N/K", "Illegible", "NIEZNANE", "нет данных", "غير متوفر", "Kamau VOID", "XXXX", "N.N.",
        "Withheld", "Onbekend", "neznámý", "сведений нет"})
    rows.push_back(Child(text));
  EXPECT_EQ(Do(Night(rows)).in_doubt, rows.size());
}

TEST_F(DoubtAnswers, ADoubtThatOnlyTheLastRowShowsHoldsAndEmptiesTheFirstToo) {
  Papers rows;
  for (const char* const number : {"3201014102250010", "", "3201014102250020"})
    rows.push_back(Paper().With({{"personal_number", number}}));
  Do(Night(rows));
  EXPECT_EQ(Statuses(rows), "-v-");
  Answer("none");
  EXPECT_EQ(Complaints(Night(rows)), "");
  EXPECT_EQ(Statuses(rows) + Value(rows[0], "personal_number"), "vvv");
}

TEST_F(DoubtAnswers, ARowThatArrivesRevokedIsAttestedButReturnsOnlyWithAnAnswer) {
  const Papers rows = {Child("NULL"), Child("Unknown")};
  Answering("none", Night({Child("NULL")}));
  EXPECT_EQ(Do(Night(rows, "rr")).revoked_attested, 2U);
  EXPECT_EQ(Father(rows[0]), "");
  Do(Night({rows[1]}));
  EXPECT_TRUE(HasNoCase());
  PublishTable again = Night({rows[1]});
  again.again = true;
  EXPECT_EQ(Do(again).in_doubt, 1U);
  EXPECT_EQ(Statuses(rows), "rr");
}

TEST_F(DoubtAnswers, AnUndoAndARenumberingReadAnEarlierTableWithItsAnswers) {
  const Papers rows = {Child("NULL"), Child("NULL")};
  PublishUnasked({rows[0]});
  Answering("none", Night(rows));
  const TableReport wrong = Do(Night(Fathered(rows, "Wrong")));
  ASSERT_EQ(wrong.corrected, 2U);
  UndoPublication undo = Undoing(wrong);
  const PublishTable earlier = Night(rows);
  std::tie(undo.earlier, undo.mapping) = std::tie(earlier.file, earlier.mapping);
  EXPECT_EQ(Do(undo).restored, 2U);
  EXPECT_EQ(Father(rows[0]) + "," + Father(rows[1]), "NULL,");

  const PublishTable renumbered = Night({rows[0].Again(), rows[1].Again()});
  EXPECT_EQ(
      Do(RenumberRecords{.file = renumbered.file, .mapping = renumbered.mapping, .yes = true}).renumbered,
      2U);
}

TEST_F(DoubtAnswers, QuestionsAndAnswersFollowAMergeOnPostgres) {
  const Papers rows = {Child("NULL"), Child("Unknown"), Child("NULL")};
  Answering("none", Night({rows[0]}));
  PublishTable strict = Night({rows[1]});
  strict.skip_bad = false;  // A vault with a list of refused rows cannot be merged.
  Do(strict);
  const std::string merged = vault_->profile();
  UseNewVault();
  AddOffices("A,Hill,\n");
  MoveToPostgres();
  Do(MergeVaults{.merge = {"A=" + merged}, .yes = true});
  office_ = "A";
  Answer("real");
  EXPECT_EQ(Do(Night(rows)).attested, 2U);
  EXPECT_EQ(Father(rows[1]) + Father(rows[2]), "Unknown");
}

}  // namespace
}  // namespace symbolon::app::walk
