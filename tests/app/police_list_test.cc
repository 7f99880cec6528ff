// A list of statuses needs only what the police know (docs/reference/life.md), and each status that is not applied says why.

#include "office/vault/cases/cases.h"
#include "tests/app/nightly_jobs.h"

namespace symbolon::app::walk {
namespace {

class PoliceLists : public NightlyJobs {
 protected:
  const Paper holder_ = Born("Lim, Ramona", "1975-12-27"), passport_ = PassportOf(holder_),
              report_ = Reported(passport_);
};

TEST_F(PoliceLists, TheNamesOrOneNameWithTheBirthdaySuspendLiftAndRevoke) {
  for (const std::vector<std::string>& known : std::vector<std::vector<std::string>>{
           {"family_name", "given_name"}, {"family_name", "birth_date"}, {"given_name", "birth_date"}}) {
    const Paper birth = Born(NewName() + ", " + NewName());
    for (const Paper& paper : {Add(PassportOf(birth)), Add(birth.Card())}) {
      for (const std::string status : {"s", "v", "r"}) {
        EXPECT_EQ(Complaints(PoliceList({Reported(paper, known)}, status)), "");
        EXPECT_EQ(Status(paper).substr(0, 1), status);
      }
    }
  }
}

TEST_F(PoliceLists, AnOlderMappingMayLeaveItsFurtherColumnsEmpty) {
  Add(passport_);
  for (const std::string status : {"s", "v"}) {
    const PublishTable list =
        PoliceList({passport_.With({{"mrz", ""}, {"sex", ""}, {"expiry_date", ""}})}, status);
    Edit(list.mapping, "version = 4", "version = 1");
    EXPECT_EQ(Complaints(list), "");
    EXPECT_EQ(Status(passport_).substr(0, 1), status);
  }
}

TEST_F(PoliceLists, AShortRowFindsAVisaAndALatinName) {
  Paper visa = passport_.With({{"document_code", "V"}, {"mrz_format", "mrva"}});
  visa.values["mrz"] = "V" + visa.values["mrz"].substr(1, 71) + std::string(16, '<');
  const Paper thai =
      Add(Born("ศรีสุข, ณิชา").With({{"family_name_latin", "Srisuk"}, {"given_name_latin", "Nicha"}}).Card());
  Add(visa);
  for (const std::string status : {"s", "v"}) {
    EXPECT_EQ(Complaints(PoliceList({Reported(visa)}, status)), "");
    EXPECT_EQ(Complaints(PoliceList({Reported(thai, {"family_name_latin", "given_name_latin"})}, status)),
              "");
    EXPECT_EQ(Statuses(Papers{visa, thai}), status + status);
  }
}

TEST_F(PoliceLists, ARowThatSharesOnlyTheNumberChangesNothing) {
  Add(passport_);
  const Paper stranger =
      report_.With({{"family_name", "Okafor"}, {"given_name", "Chidi"}, {"birth_date", "1990-01-05"}});
  EXPECT_EQ(Complaints(PoliceList({stranger, report_}, "rs")), "other_person");
  EXPECT_EQ(Complaints(PoliceList({stranger}, "v")), "other_person");
  EXPECT_EQ(Status(passport_), "suspended");
  Do(PoliceList({stranger, report_}, "sv"));
  EXPECT_EQ(Status(passport_), "valid");
}

TEST_F(PoliceLists, AnotherNameWithAnUnreadableBirthdayOpensACase) {
  Add(passport_);
  Do(PoliceList({report_.With({{"family_name", "Okafor"}, {"given_name", "Chidi"}, {"birth_date", "Lim"}})},
                "s"));
  EXPECT_EQ(Status(passport_), "valid");
  EXPECT_EQ(OnlyCase("ended_in_other_register").record->number, passport_.number());
}

TEST_F(PoliceLists, OneNameAloneIsNotEnough) {
  Add(passport_);
  Do(PoliceList({report_}, "s"));
  const Paper vague = report_.With({{"given_name", ""}, {"birth_date", ""}});
  EXPECT_EQ(Complaints(PoliceList({vague}, "v")), "missing_value");
  EXPECT_EQ(Status(passport_), "suspended");
  EXPECT_THAT(Complaint(PoliceList({Reported(passport_, {"birth_date"})}, "s")),
              HasSubstr("no line for family_name,"));
}

TEST_F(PoliceLists, AnUnknownNumberOpensOneCaseAndIsSuspendedOnceItIsPublished) {
  for (int night = 0; night < 2; ++night)
    EXPECT_EQ(Complaints(PoliceList({report_, report_}, "sr")), "unknown_number case:unknown_number");
  const ShownCase one = OnlyCase("unknown_number");
  EXPECT_EQ(one.row->number, passport_.number());
  EXPECT_THAT(Complaint(DecideCase{one.id, "accept"}), HasSubstr("cannot be published"));
  Do(DecideCase{one.id, "acknowledge"});
  EXPECT_EQ(Complaints(PoliceList({report_}, "r")), "");
  EXPECT_EQ(Statuses(Papers{passport_}), "-");
  Do(Job("Register", {passport_}));
  EXPECT_EQ(Status(passport_), "suspended");
  Do(PoliceList({report_}, "r"));
  EXPECT_EQ(Status(passport_), "revoked");
}

TEST_F(PoliceLists, AnUnknownNumberSuspendsNobodyElseWhoGetsIt) {
  const Paper stranger = Born("Dvorak, Eva", "1990-03-04").Card();
  Complaints(PoliceList({Reported(holder_.Card().With({{"document_number", stranger.number()}}))}, "s"));
  EXPECT_EQ(Status(Add(stranger)), "valid");
}

TEST_F(PoliceLists, AFoundPaperWithdrawsTheCaseOfItsUnknownNumber) {
  Do(PoliceList({report_}, "s"));
  EXPECT_EQ(Complaints(PoliceList({report_}, "v")), "");
  EXPECT_EQ(Complaints(Job("Register", {passport_})), "");
  EXPECT_EQ(Status(passport_), "valid");
}

TEST_F(PoliceLists, OfRepeatedRowsTheWorstCountsAndTheOtherRowsGoOn) {
  const Paper found = Add(PassportOf(Born("Otieno, Grace"))), unknown = PassportOf(Born("Dvorak, Eva"));
  Add(passport_);
  Do(PoliceList({found}, "s"));
  for (const std::string statuses : {"vvvsss", "vvsvvs"}) {
    PublishTable list = PoliceList({found, found, passport_, passport_, unknown, unknown}, statuses);
    Edit(list.mapping, "only_statuses", "keep_years = 20\nonly_statuses");
    list.skip_bad = false;
    const TableReport report = Do(list);
    EXPECT_TRUE(Says(
        report,
        {{"ok", true}, {"warnings", Json::array()}, {"statuses/reinstated", statuses[2] == 'v' ? 1 : 0}}));
    EXPECT_EQ(Statuses(Papers{found, passport_, unknown}), "vss");
  }
  Do(PoliceList({report_, report_, report_}, "srv"));
  EXPECT_EQ(Status(passport_), "revoked");
}

TEST_F(PoliceLists, TheLimitCountsEachRecordOfShortRowsOnce) {
  Papers cards, reports;
  for (int i = 0; i < 6; ++i) cards.push_back(Born(NewName() + ", " + NewName()).Card());
  Do(Job("Register", cards));
  for (const Paper& card : cards) reports.push_back(Reported(card));
  EXPECT_EQ(Complaints(PoliceList(reports, "rrrrrr")), "past_limit failed case:past_limit");
  EXPECT_EQ(Statuses(cards), "ssssss");
  Do(DecideCase{OnlyCase("past_limit").id, "discard"});
  for (const std::string statuses : {"ssssss", "vvvvvv"}) {
    EXPECT_EQ(Complaints(PoliceList(Papers(6, reports[0]), statuses)), "");
    EXPECT_EQ(Statuses(cards), statuses[0] + std::string("vvvvv"));
  }
}

TEST_F(PoliceLists, AnOverruledRowWarnsUntilItsCaseIsAnsweredAndASecondReportActs) {
  Add(passport_);
  Do(PoliceList({report_}, "s"));
  Do(ReinstateRecord{The(passport_)});
  EXPECT_EQ(Complaints(PoliceList({report_}, "s")), "ended_in_other_register case:ended_in_other_register");
  const ShownCase one = OnlyCase("ended_in_other_register");
  EXPECT_TRUE(Says(
      one,
      {{"origin", "Police.csv, line 2"}, {"status_in_table", "suspended"}, {"not_applied", "overruled"}}));
  Do(DecideCase{one.id, "keep-valid"});
  EXPECT_EQ(Complaints(PoliceList({report_}, "s")), "");
  EXPECT_EQ(Status(passport_), "valid");
  Do(PoliceList({report_, report_}, "ss"));
  EXPECT_EQ(Status(passport_), "suspended");
}

TEST_F(PoliceLists, ACaseOfAnEarlierReleaseNamesNoReasonThatItDoesNotKnow) {
  Add(passport_);
  const office::Case stored{.reason = office::kCaseEndedElsewhere,
                            .record = office::kFirstRecord,
                            .evidence = "revoked, by the row with the checksum 6c1",
                            .origin = "police.csv, line 7"};
  ASSERT_TRUE(office::Cases(*vault_->Open()).Open(stored).ok());
  EXPECT_EQ(OnlyCase("ended_in_other_register").sentence,
            "A table calls this record revoked. Its row was not applied.");
}

TEST_F(PoliceLists, AnAnswerOfRelease070IsAskedAgainOnceBecauseItMayHideASecondLoss) {
  Add(passport_);
  Do(PoliceList({report_}, "s"));
  Do(ReinstateRecord{The(passport_)});
  Do(PoliceList({report_}, "s"));
  {
    const auto vault = vault_->Open();
    office::Cases cases(*vault);
    const office::OfficeLog::As as(vault->log(), {office::SystemUser()});
    office::Case stored = cases.Get(OnlyCase("ended_in_other_register").id).value();
    ASSERT_TRUE(cases.Remove(stored.id).ok());
    stored.origin = "Police.csv, line 2";
    stored.state = office::Case::kDismissed;
    ASSERT_TRUE(cases.Open(stored).ok());
  }
  ASSERT_TRUE(Do(ListCases()).cases.empty());
  EXPECT_EQ(Complaints(PoliceList({report_}, "s")), "ended_in_other_register case:ended_in_other_register");
  Do(DecideCase{OnlyCase("ended_in_other_register").id, "keep-valid"});
  EXPECT_EQ(Complaints(PoliceList({report_}, "s")), "");
}

TEST_F(PoliceLists, ABadRowSaysThatItsStatusWasNotAppliedOnlyIfThatIsSo) {
  const Paper bad = Add(holder_).With({{"sex", "?!"}});
  EXPECT_EQ(Complaints(Job("Register", {bad.With({{"given_name", "Twin"}})}, "r")),
            "bad_sex status_not_applied statuses_not_applied case:ended_in_other_register");
  EXPECT_EQ(OnlyCase("ended_in_other_register").not_applied, "doubtful_row");
  for (int night = 0; night < 2; ++night) EXPECT_EQ(Complaints(Job("Register", {bad}, "r")), "bad_sex");
}

TEST_F(PoliceLists, AnUnreadColumnThatSpeaksOfAStatusStillRaisesItsQuestion) {
  for (const auto& [heading, text] :
       {std::pair("Remarks", "cancelled by the court"), {"Deleted by", "jkamau"}})
    EXPECT_EQ(Complaints(Job("Register", {holder_.With({{heading, text}})})),
              "status_unanswered status_not_read");
  EXPECT_EQ(Complaints(Job("Register", {holder_.With({{"Last edited by", "jkamau"}})})), "");
}

class ShiftedRows : public NightlyJobs {
 protected:
  // The number stands between other columns, and a remark follows the status.
  void Night(const std::vector<std::string>& cells, const std::string& statuses) {
    const std::string mapping =
        "version = 3\nrecord_type = 'birth'\nkeep_years = 100\n[fields]\nfamily_name = { column = 'Surname' "
        "}\n"
        "given_name = { column = 'Given' }\nregistration_number = { column = 'No' }\nsex = { column = 'Sex' "
        "}\n"
        "birth_date = { column = 'Born' }\nregistration_date = { column = 'On' }\n[status.Status]\n'' = "
        "'valid'\n";
    const std::string table =
        "Surname,Given,No,Sex,Born,On,Status,Remark\n" + absl::StrJoin(cells, ",") + "\n";
    Do(PublishTable{{.file = vault_->Write("births.csv", table),
                     .mapping = vault_->Write("births.toml", mapping + statuses),
                     .skip_bad = true,
                     .yes = true}});
  }
  void ExpectCase(const std::vector<std::string>& cells,
                  const std::string& statuses = "Cancelled = 'revoked'") {
    SCOPED_TRACE(absl::StrJoin(cells, ","));
    Night(cells, statuses);
    const ShownCase one = OnlyCase("ended_in_other_register");
    EXPECT_EQ(one.not_applied, "shifted_row");
    Do(DecideCase{one.id, "keep-valid"});
  }

  const Paper birth_ = Born("Lim, Ramon");
  const std::vector<std::string> cancelled_ = {"Lim",        "Ramon",      birth_.number(), "F",
                                               "1961-05-07", "2024-08-05", "Cancelled",     ""};
};

TEST_F(ShiftedRows, ACancellationOpensItsCaseWhereverACommaIsTooManyOrMissing) {
  Add(birth_);
  for (size_t at = 0; at < cancelled_.size(); ++at) {
    std::vector<std::string> cells = cancelled_;
    cells[at] += ", Jr.";
    ExpectCase(cells);
    cells[0] += ", Sr.";
    if (at > 0) ExpectCase(cells);
    cells = cancelled_;
    cells.erase(cells.begin() + static_cast<ptrdiff_t>(at));
    if (at != 2 && at != 6) ExpectCase(cells);
  }
  std::vector<std::string> cells = cancelled_;
  cells[6] = "Void, duplicate";
  ExpectCase(cells, "'Void, duplicate' = 'revoked'");
}

TEST_F(ShiftedRows, AStatusThatIsAnyTextCountsOnlyInItsOwnColumn) {
  Add(birth_);
  std::vector<std::string> cells = cancelled_;
  cells[1] += ", Jr.";
  cells[6] = "";
  Night(cells, "'*' = 'revoked'");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  cells[6] = "2024-11-30";
  ExpectCase(cells, "'*' = 'revoked'");
}

}  // namespace
}  // namespace symbolon::app::walk
