// Decisions stay with a record when its number or its office changes.

#include "office/rules/jurisdiction.h"
#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

// A register uses the numbers 501 to 505 in each year, for other children.
class Filing : public SmallOffice {
 protected:
  void SetUp() override { UseNewVault(); }

  static Papers Births(int year, const std::vector<int>& places = {0, 1, 2, 3, 4}) {
    constexpr std::array kNames = {"Okoro", "Lindqvist", "Tanaka",  "Moreau",  "Castillo",
                                   "Novak", "Haddad",    "Fischer", "Wanjiru", "Petrov"};
    Papers rows;
    for (const int place : places) {
      const std::string day = fmt::format("{}-03-1{}", year, place);
      rows.push_back({"birth",
                      {{"Year", std::to_string(year)},
                       {"Number", std::to_string(501 + place)},
                       {"Serial", fmt::format("S{}7{}", year % 100, place)},
                       {"Day", day},
                       {"Born", day},
                       {"Name", kNames.at(year % 2 * 5 + place)},
                       {"Given", "Mira"}}});
    }
    return rows;
  }
  static Papers Both(Papers first, const Papers& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
  }

  // `columns` are those of which the mapping builds the number.
  TableRequest By(const std::string& columns, const Papers& rows, TableRequest how = {}) {
    std::string text = "Born,Day,Given,Name,Number,Serial,Year\n";
    for (const Paper& row : rows) text += Row(row) + "\n";
    how.file = vault_->Write("births.csv", text);
    how.mapping = vault_->Write("births.toml", R"(version = 1
        record_type = "birth"
        keep_years = 100
        columns = { Number = ["*"], Serial = ["*"], Year = ["*"] }
        [fields]
        registration_date = { column = "Day" }
        birth_date = { column = "Born" }
        family_name = { column = "Name" }
        given_name = { column = "Given" }
        sex = { const = "F" }
        registration_number = { columns = [)" + columns +
                                                   "] }\n");
    how.yes = true;
    return how;
  }
  TableReport Send(const Papers& rows, const TableRequest& how = {}, const std::string& columns = kNumber) {
    return Do(PublishTable{By(columns, rows, how)});
  }
  RenumberRecords Renumbering(const Papers& rows, const std::string& columns = kYearly, bool check = false) {
    const TableRequest table = By(columns, rows);
    return {table.file, table.mapping, check, true};
  }
  static ChangeRequest Number(const std::string& words) { return {{.words = {words}}, true}; }
  std::string StatusOf(const std::string& words) { return Do(ShowRecord{{.words = {words}}}).status.value(); }
  size_t Logged(const std::string& act) { return vault_->Do(ShowLog{.act = act}).lines.size(); }
  // Returns the reason and the number of rows of each refused input.
  std::string Waiting() {
    std::string text;
    for (const RefusedInput& one : Do(ListTasks()).refused)
      text += fmt::format("({}{})", one.reason, one.rows);
    return text;
  }
  void AddThreeOffices(bool has_local_numbers = true) {
    const uint64_t births = office::TypeBit(*identity::FindRecordType("birth"));
    AddOffices("A,Hill,\nB,River,\nC,Harbour,\n", has_local_numbers ? births : 0);
  }

  void DecideAboutFive() {
    EXPECT_EQ(Send(Births(2023)).attested, 5U);
    Do(RevokeRecords{Number("501")}, "fraud");
    Do(EraseRecords{Number("502")});
    Do(SuspendRecord{Number("503")});
    Do(CorrectRecord{Number("504"), {"given_name=Noor"}});
  }
  // Publishes the five again, checks that this undoes no decision, and returns the refusals.
  std::string RepeatFive(const std::string& columns = kNumber, const std::string& decide = "") {
    const TableReport report =
        Send(Births(2023), {.decide = decide, .skip_bad = true, .correct = true}, columns);
    EXPECT_TRUE(Says(report, {{"attested", 0}, {"unchanged", 3}}));
    return RefusedLines(report);
  }

  static constexpr char kNumber[] = "'Number'", kYearly[] = "'Year', 'Number'", kSerial[] = "'Serial'";
};

TEST_F(Filing, AnUndoneRecordReturnsUnderItsPrintedNumberByTableAndByForm) {
  const TableReport wrong = Send(Births(2023, {0, 1}));
  Do(Renumbering(Births(2023, {0, 1})));
  Do(SuspendRecord{Number("501")});
  Do(Undoing(wrong));
  EXPECT_EQ(Send(Births(2023, {0})).attested, 1U);
  EXPECT_EQ(StatusOf("501"), "suspended");
  const Paper second = Born("Haddad, Mira", "2023-03-11")
                           .Without({"nationality"})
                           .With({{"registration_number", "502"}, {"registration_date", "2023-03-11"}});
  EXPECT_EQ(vault_->Show(Do(Form(second)).attestation_number.value()).status.value(), "valid");
}

TEST_F(Filing, YearlyNumbersKeepEachHistory) {
  DecideAboutFive();
  const auto paper = Do(ShowRecord{{.words = {"505"}}}).attestation_number;
  Papers both = Both(Births(2023), Births(2024));
  EXPECT_TRUE(Says(Do(Renumbering(both, kYearly, /*check=*/true)),
                   {{"renumbered", 4},
                    {"waiting", 2},
                    {"changes/0", {{"line", 2}, {"before", "501"}, {"after", "2023-501"}}}}));
  const TableReport stopped = Send(both, {.decide = "valid", .skip_bad = true}, kYearly);
  EXPECT_TRUE(Says(stopped, {{"ok", false}, {"attested", 0}}));
  EXPECT_EQ(RefusedLines(stopped), "2:new_numbering");
  EXPECT_THAT(stopped.sums.at(0).sentence, HasSubstr("records renumber"));

  EXPECT_EQ(Do(Renumbering({both[0]})).renumbered, 1U);
  for (const uint64_t count : {3, 0}) EXPECT_EQ(Do(Renumbering(both)).renumbered, count);
  EXPECT_EQ(Logged("renumber"), 2U);
  EXPECT_EQ(RepeatFive(kYearly), "3:needs_decision");
  EXPECT_EQ(Send(Births(2024), {.skip_bad = true}, kYearly).attested, 4U);
  EXPECT_EQ(Waiting(), "(1)(1)");
  EXPECT_EQ(Send(Births(2024, {1}), {.decide = "valid"}, kYearly).attested, 1U);
  EXPECT_EQ(RepeatFive(kYearly, "revoked"), "");
  EXPECT_EQ(Send(both, {}, kYearly).unchanged, 8U);
  EXPECT_EQ(Waiting(), "");
  EXPECT_EQ(RepeatFive(), "");
  for (const char* const number : {"505", "2023/505"})
    EXPECT_EQ(Do(ShowRecord{{.words = {number}}}).attestation_number, paper);
  EXPECT_THAT(Encode(Do(ShowRecord{{.words = {"505"}}, /*history=*/true})).dump(),
              HasSubstr(R"("act":"renumber")"));

  Do(ReissueRecord{Number("2023/505")});
  EXPECT_EQ(RepeatFive(kYearly), "");
  both[2].values["Given"] = "Myra";
  EXPECT_EQ(Send(both, {.correct = true}, kYearly).still_suspended, 1U);
  Do(EraseRecords{Number("2023/505")});
  for (const char* const columns : {kYearly, kNumber}) EXPECT_EQ(Send({both[4]}, {}, columns).attested, 0U);
  EXPECT_EQ(Count("SELECT count(DISTINCT record) FROM filings"), 3U);
}

TEST_F(Filing, NumbersMayComeFromAnotherColumn) {
  DecideAboutFive();
  EXPECT_EQ(RefusedLines(Send(Births(2023), {}, kSerial)), "2:new_numbering");
  const Papers rows = Both(Births(2023), Births(2024, {4}));
  Papers without_old = rows;
  for (Paper& row : without_old) row.values["Number"] = "";
  EXPECT_EQ(Do(Renumbering(without_old, kSerial, /*check=*/true)).waiting, 2U);
  EXPECT_EQ(Do(Renumbering(rows, kSerial)).waiting, 1U);
  EXPECT_EQ(RepeatFive(kSerial), "3:needs_decision");
  const TableRequest ended = By(kSerial, {rows[1], rows[5]}, {.attest_revoked = true});
  Edit(ended.mapping, "[fields]", "[status.Year]\n2023 = 'revoked'\n2024 = 'revoked'\n[fields]");
  EXPECT_EQ(Do(PublishTable{ended}).revoked_attested, 1U);
}

TEST_F(Filing, NewNumbersMayOverlapTheOldOnes) {
  const Paper mira = Births(2023)[0], noor = mira.With({{"Number", "502"}, {"Given", "Noor"}});
  const Papers twins = {mira, noor},
               shifted = {mira.With({{"Number", "502"}}), noor.With({{"Number", "503"}})};
  Send(twins);
  Do(SuspendRecord{Number("501")});
  EXPECT_EQ(Outcome(Renumbering({shifted[0]}, kNumber)), "number_taken");
  EXPECT_EQ(Do(Renumbering(shifted, kNumber)).renumbered, 2U);
  for (const Papers& rows : {shifted, twins}) EXPECT_EQ(Send(rows, {.correct = true}).unchanged, 2U);
  Do(RevokeRecords{Number("Mira")});
  EXPECT_EQ(Outcome(RevokeRecords{Number("502")}), "ambiguous_number");
  Do(EraseRecords{Number("Mira")});
  EXPECT_EQ(Outcome(EraseRecords{Number("502")}), "ambiguous_number");
  EXPECT_EQ(StatusOf("503"), "valid");
}

TEST_F(Filing, ACutTableRenumbersNothing) {
  Send(Births(2023));
  const RenumberRecords request = Renumbering(Births(2023));
  const std::string whole = Contents(request.file);
  vault_->Write("births.csv", whole.substr(0, whole.size() - 2));
  EXPECT_EQ(Outcome(request), "cut_line");
  EXPECT_FALSE(Do(ShowRecord{{.words = {"505"}}}).filed_as);
}

TEST_F(Filing, NamesakesWhoseNumbersDifferByTheYearWaitIfTheirBirthdaysAreClose) {
  const auto send = [&](int place, const std::string& born, bool skip_bad) {
    const std::string number = std::to_string(place);
    const Paper first = Births(2000)[place].With({{"Number", number}, {"Born", "2000-01-01"}});
    const TableReport report = Send({first, first.With({{"Number", number + "2000"}, {"Born", born}})},
                                    {.skip_bad = skip_bad, .batch_size = 1});
    return fmt::format("ok {}, attested {}, refused {} {}", report.ok, report.attested, report.refused,
                       RefusedLines(report));
  };
  EXPECT_EQ(send(1, "1988-07-09", false), "ok true, attested 2, refused 0 ");
  EXPECT_EQ(send(2, "2000-01-02", false), "ok false, attested 1, refused 1 3:needs_decision");
  EXPECT_EQ(send(3, "2000-01-02", true), "ok true, attested 1, refused 1 3:needs_decision");
  EXPECT_EQ(Waiting(), "(1)");
}

TEST_F(Filing, AnErasedNumberWaitsForAClerk) {
  Send(Births(2023));
  for (const char* const number : {"501", "502"}) Do(EraseRecords{Number(number)});
  EXPECT_EQ(RefusedLines(Send(Births(2024, {1}), {.skip_bad = true})), "2:needs_decision");
  EXPECT_EQ(Waiting(), "(1)");
  EXPECT_EQ(Send(Births(2024, {1}), {.decide = "valid"}).attested, 1U);
  for (const std::string decision : {"valid", "revoked", ""}) {
    EXPECT_TRUE(Says(Send(Births(2023, {0, 2, 3}), {.decide = decision}),
                     {{"ok", true}, {"attested", 0}, {"ended", 1}}));
    EXPECT_EQ(Waiting(), decision == "valid" ? "(erased_number1)" : "");
  }
}

TEST_F(Filing, AnErasedNumberWaitsWithoutItsYear) {
  Send(Births(2023, {0}), {}, kYearly);
  Do(EraseRecords{Number("2023-501")});
  const TableReport report = Send(Births(2023, {0, 1}), {.skip_bad = true});
  EXPECT_EQ(report.attested, 1U);
  EXPECT_EQ(RefusedLines(report), "2:needs_decision");
}

TEST_F(Filing, ARepeatedCommandReachesNobodyElseAfterAHandOver) {
  AddThreeOffices();
  vault_->Do(PublishTable{By(kNumber, Births(2023))}, "A");
  vault_->Do(PublishTable{By(kNumber, Births(2024))}, "B");
  const RevokeRecords revoke{Number("B:501")};
  const EraseRecords erase{Number("B:502")};
  Do(revoke);
  Do(erase);
  Do(HandOverRecords{.from = "A", .to = "B", .yes = true});
  Try(revoke).IgnoreError();
  Try(erase).IgnoreError();
  office_ = "B";
  EXPECT_EQ(Outcome(RevokeRecords{Number("501")}), "ambiguous_number");
  EXPECT_EQ(Outcome(EraseRecords{Number("502")}), "ambiguous_number");
  office_ = "";
  Do(SuspendRecord{Number("B:503")});
  for (const char* const number : {"A:501", "A:502", "B:A-503"})
    EXPECT_EQ(StatusOf(number), "valid") << number;
  EXPECT_EQ(StatusOf("B:501") + " " + StatusOf("B:503"), "revoked suspended");
  EXPECT_THAT(
      Complaint(HandOverRecords{.from = "B", .to = "C", .list = vault_->Write("list", "502\n"), .yes = true}),
      HasSubstr("no record has the number"));
}

TEST_F(Filing, OfficesMergeAndSplit) {
  AddThreeOffices();
  office_ = "A";
  DecideAboutFive();
  Do(RestrictRecord{{.words = {"505"}}});
  Send({Births(2024)[3].With({{"Number", "600"}, {"Day", "never"}}), Births(2023)[4]}, {.skip_bad = true});
  vault_->Do(PublishTable{By(kNumber, Births(2024, {0, 2}))}, "B");
  for (const bool check : {true, false}) {
    EXPECT_TRUE(Says(vault_->Do(HandOverRecords{.from = "A", .to = "B", .check = check, .yes = !check}),
                     {{"handed_over", 5}, {"renumbered", 2}, {"closed", true}}));
  }
  EXPECT_EQ(Logged("hand_over"), 1U);
  EXPECT_EQ(Waiting(), "");
  EXPECT_EQ(Outcome(PublishTable{By(kNumber, Births(2024))}), "office_closed");
  for (const char* const code : {"A", "C", "B"}) {
    office_ = code;
    EXPECT_EQ(Try(ShowRecord{{.words = {"Petrov"}}}).ok(), office_ == "B");
  }
  EXPECT_EQ(Waiting(), "(1)");
  EXPECT_EQ(RepeatFive(), "3:needs_decision");
  EXPECT_EQ(Send(Births(2024, {0, 2})).unchanged, 2U);
  EXPECT_THAT(Complaint(RevokeRecords{Number("503")}), HasSubstr("several records"));
  EXPECT_EQ(StatusOf("A:503") + " " + StatusOf("A-503"), "suspended suspended");

  const std::string list = vault_->Write("list", "A-501\r\nA-503\n504\n505\n");
  vault_->Do(HandOverRecords{.from = "B", .to = "C", .list = list, .yes = true});
  office_ = "C";
  EXPECT_EQ(RepeatFive(), "3:needs_decision");
  office_ = "B";
  EXPECT_EQ(Send(Births(2023), {.skip_bad = true}).attested, 0U);
}

TEST_F(Filing, ADeathThatWaitsGoesWithItsRecord) {
  AddThreeOffices(/*has_local_numbers=*/false);
  vault_->Do(PublishTable{By(kNumber, Births(2023))}, "A");
  vault_->Do(Form(Born("Novak, Mira", "2023-03-10").Death()), "C");
  const auto notices = [&](const char* code) {
    return vault_->Do(ListNotices{.catches_up = true}, code).notices.size();
  };
  for (const std::string number : {"502", "501"}) {
    Do(HandOverRecords{.to = "B", .records = {.words = {number}}, .yes = true});
    EXPECT_EQ(notices("A"), number == "501" ? 0U : 1U);
    EXPECT_EQ(notices("B"), number == "501" ? 1U : 0U);
  }
}

TEST_F(Filing, TheFirstVaultGetsAnOfficeOnPostgres) {
  DecideAboutFive();
  MoveToPostgres();
  AddThreeOffices();
  office_ = "A";
  EXPECT_EQ(ReasonsOf(Send(Births(2023)).refusals),
            "needs_decision needs_decision other_office other_office other_office");
  EXPECT_TRUE(Says(vault_->Do(MergeVaults{.yes = true, .as_office = "A"}), {{"handed_over", 5}}));
  EXPECT_EQ(RepeatFive(), "3:needs_decision");
  office_ = "";
  EXPECT_EQ(Send(Births(2023)).attested, 0U);
  office_ = "B";
  EXPECT_EQ(Send(Births(2024)).attested, 5U);
}

TEST_F(Filing, AMergedVaultKeepsBothNumbersOnPostgres) {
  DecideAboutFive();
  Do(Renumbering(Births(2023)));
  Do(EraseRecords{Number("501")});
  const std::string merged = vault_->profile();
  UseNewVault();
  AddThreeOffices();
  MoveToPostgres();
  Do(MergeVaults{.merge = {"A=" + merged}, .yes = true});
  office_ = "A";
  EXPECT_EQ(RepeatFive(kYearly), "3:needs_decision");
  EXPECT_EQ(RepeatFive(), "");
  vault_->Do(HandOverRecords{.from = "A", .to = "B", .yes = true});
  office_ = "B";
  EXPECT_EQ(RepeatFive(kYearly), "2:needs_decision 3:needs_decision");
}

}  // namespace
}  // namespace symbolon::app::walk
