// After the nightly jobs, one list names all that waits for a decision, and every paper that may have the wrong colour.

#include "tests/app/nightly_jobs.h"

namespace symbolon::app::walk {
namespace {

class Morning : public NightlyJobs {
 protected:
  // Returns the reasons of the cases, and then the kinds of the other tasks.
  std::string Queue() {
    const ListCases::Reply listed = Do(ListCases());
    std::string all = ReasonsOf(listed.cases);
    for (const TaskRow& task : listed.tasks) all += (all.empty() ? "" : " ") + task.kind;
    return all;
  }
  static Paper Replacing(const Paper& old, const Paper& holder) {
    return PassportOf(holder, "2025-01-02").With({{"replaces_document_number", old.number()}});
  }
  static Paper FirstPassportOf(const Paper& holder) {
    return PassportOf(holder).With({{"replaces_document_number", ""}});
  }

  const Paper holder_ = Born("Wanjiku, Alice", "1990-02-03"), old_ = FirstPassportOf(holder_),
              renewed_ = Replacing(old_, holder_);
};

TEST_F(Morning, TheJobTheListAndDoctorTellOfADeathAndOfItsCancellation) {
  const Paper death = holder_.Death();
  EXPECT_EQ(Do(Job("Passports", {old_})).decisions->count, 0U);
  EXPECT_EQ(Do(Job("Deaths", {death})).decisions->count, 1U);
  EXPECT_EQ(Queue(), "notice");
  EXPECT_THAT(ReasonsOf(Do(RunCheckup{.reads_whole_vault = true}).warnings), HasSubstr("decisions_wait"));
  Confirm(Do(ListCases()).tasks.at(0).id, old_);
  EXPECT_EQ(Queue(), "");
  EXPECT_EQ(Do(Job("Deaths", {death}, "r")).decisions->count, 1U);
  EXPECT_EQ(Queue(), "notice");
}

TEST_F(Morning, ARequestForApprovalIsListedUntilItIsSettled) {
  Add(holder_);
  DemandApproval("revoke");
  EXPECT_EQ(ReasonOf(AsClerk("ana", RevokeRecords{The(holder_)}, "error").status()), "approval_needed");
  EXPECT_EQ(Queue(), "approval");
  EXPECT_EQ(AsClerk("ben", ListCases()).value().tasks.size(), 1U);
  EXPECT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  EXPECT_EQ(Queue(), "");
}

TEST_F(Morning, ReadingTheListDropsNoQuestionAboutASuspendedRecord) {
  Add(Add(holder_).Again());
  Do(SuspendRecord{The(holder_)}, "court_order");
  Queue();
  Do(ReinstateRecord{The(holder_)});
  EXPECT_EQ(Queue(), "duplicate");
}

TEST_F(Morning, ARefusedRowIsNoTaskOnceItsRegisterHasMendedIt) {
  Do(Job("Register", {holder_}));
  const auto refused = [&] { return Do(ListQueue{.kind = "refused"}).rows.size(); };
  PublishTable spoilt = Job("Register", {holder_.With({{"sex", "?!"}}), Born("Lim, Ramon")});
  spoilt.name = "Monday.csv";
  Do(spoilt);
  EXPECT_EQ(refused(), 1U);
  Do(Job("Register", {holder_}));
  EXPECT_EQ(refused(), 0U);
}

TEST_F(Morning, AnEntryThatItsRegisterRestoresOpensACase) {
  const Paper newborn = Born("Lim, Ramon");
  Do(Job("Register", {holder_}));
  Do(Job("Register", {holder_}, "r"));
  for (int night = 0; night < 2; ++night) Do(Job("Register", {holder_, newborn}));
  EXPECT_EQ(OnlyCase("restored").row->number, holder_.number());
  Do(Job("Register", {holder_, newborn}, "rv"));
  EXPECT_EQ(Queue(), "");
  Do(Job("Register", {newborn, holder_}));
  EXPECT_EQ(Status(holder_), "revoked");
  Do(DecideCase{OnlyCase("restored").id, "publish"});
  EXPECT_EQ(Complaints(Job("Register", {newborn, holder_})), "");
  EXPECT_EQ(Status(holder_), "valid");
}

TEST_F(Morning, SoDoesAnEntryThatHasArrivedCancelled) {
  for (const bool is_attested : {true, false}) {
    const Paper birth;
    PublishTable first = Job("Register", {birth}, "r");
    first.attest_revoked = is_attested;
    Do(first);
    Do(Job("Register", {birth}));
    Do(DecideCase{OnlyCase("restored").id, "publish"});
    EXPECT_EQ(Status(birth), "valid");
  }
}

TEST_F(Morning, ARestoredEntryThatAClerkRefusesAndOneThatAClerkHasRevokedAskNothing) {
  const Paper other = Born("Lim, Ramon");
  Do(Job("Register", {holder_, other}));
  Do(Job("Register", {holder_, other}, "rv"));
  Do(RevokeRecords{The(other)}, "error");
  Do(Job("Register", {other, holder_}));
  Do(DecideCase{OnlyCase("restored").id, "keep-refused"});
  EXPECT_TRUE(Do(Job("Register", {other, holder_})).ok);
  EXPECT_EQ(Queue(), "");
}

TEST_F(Morning, ARefusedRestorationOutlastsALaterCancellation) {
  Do(Job("Register", {holder_}));
  Do(Job("Register", {holder_}, "r"));
  Do(Job("Register", {holder_, Born("Lim, Ramon")}));
  Do(DecideCase{OnlyCase("restored").id, "keep-refused"});
  Do(Job("Register", {holder_, Born("Tan, Wei")}, "rv"));
  PublishTable table = Job("Register", {holder_, Born("Ong, Mei")});
  table.again = true;
  Do(table);
  EXPECT_EQ(Status(holder_), "revoked");
}

TEST_F(Morning, AHeldTableRaisesNoSuspicionOfFraudAndRenewsNoClearedOne) {
  Do(Job("Register", {holder_}));
  Do(Job("Passports", {old_}));
  const std::string settings = "keep_years = 100\nchange_limit = 0\nonly_statuses = true\n";
  for (const char* const status : {"s", "v"}) Do(Job("Tribunal", {holder_}, status), "fraud");
  EXPECT_TRUE(Do(Job("Court", {holder_}, "s", settings), "fraud").held);
  EXPECT_EQ(Status(holder_), "suspended");
  EXPECT_EQ(Queue(), "past_limit");
}

TEST_F(Morning, AReplacedPassportStaysRedWhenThePoliceRecoverIt) {
  Do(Job("Passports", {old_}));
  Do(PoliceList({Reported(old_)}, "s"), "lost");
  Do(Job("Passports", {old_, renewed_}));
  EXPECT_EQ(Queue(), "");
  EXPECT_EQ(ReasonsOf(Do(PoliceList({Reported(old_)}, "v"), "lost").warnings), "other_cause");
  Do(Job("Passports", {old_, renewed_}));
  EXPECT_EQ(Statuses(Papers{old_, renewed_}), "sv");
}

TEST_F(Morning, OneAnswerSuspendsTheReplacedDocumentsThatAreStillInForce) {
  Papers old, all;
  for (int i = 0; i < 7; ++i) {
    const Paper holder = Born(NewName() + ", " + NewName());
    old.push_back(FirstPassportOf(holder));
    all.insert(all.end(), {old.back(), Replacing(old.back(), holder)});
  }
  Do(Job("Passports", old));
  EXPECT_EQ(Complaints(Job("Passports", all)), "replaced_document_valid case:replaced_documents");
  Do(RevokeRecords{The(old[0])}, "error");
  const ShownCase task = OnlyCase("replaced_documents");
  EXPECT_EQ(task.document_count, 6U);
  Do(DecideCase{task.id, "suspend-replaced"});
  Do(Job("Passports", all));
  EXPECT_EQ(Statuses(all), "rvsvsvsvsvsvsv");
  EXPECT_EQ(Queue(), "");
}

TEST_F(Morning, AnApprovalSuspendsNoReplacedDocumentThatItHasNotShown) {
  const Paper other = Born("Lim, Ramon"), lost = FirstPassportOf(other);
  Do(Job("Passports", {old_, lost}));
  Do(SuspendRecord{The(lost)}, "lost");
  Do(Job("Passports", {old_, renewed_, lost, Replacing(lost, other)}));
  DemandApproval("suspend");
  const DecideCase answer{OnlyCase("replaced_documents").id, "suspend-replaced"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", answer).status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  ASSERT_TRUE(AsClerk("ben", ReinstateRecord{The(lost)}).ok());
  EXPECT_EQ(ReasonOf(AsClerk("ana", answer).status()), "approval_needed");
  EXPECT_EQ(Status(lost), "valid");
}

TEST_F(Morning, AReplacedDocumentIsNoTaskIfItHasExpiredOrAClerkKeepsIt) {
  const Paper card = holder_.Card("2010-01-10", "2020-01-10").With({{"replaces_document_number", ""}});
  Do(Job("Cards", {card}));
  EXPECT_EQ(
      Complaints(Job("Cards", {card, holder_.Card().With({{"replaces_document_number", card.number()}})})),
      "");
  Do(Job("Passports", {old_, renewed_}));
  Do(DecideCase{OnlyCase("replaced_documents").id, "keep-valid"});
  EXPECT_EQ(Complaints(Job("Passports", {old_, renewed_})), "");
  EXPECT_EQ(Status(old_), "valid");
}

TEST_F(Morning, AListInSeveralFilesOverridesAClerkOnlyUntilSheStatesItsSpan) {
  const Paper other = Add(PassportOf(Born("Lim, Ramon")));
  const auto send = [&](const Paper& passport) { return Complaints(PoliceList({Reported(passport)}, "s")); };
  send(Add(old_));
  Do(ReinstateRecord{The(old_)});
  send(other);
  EXPECT_EQ(send(old_), "case:returned_row");
  EXPECT_EQ(Status(old_), "suspended");
  const uint64_t id = OnlyCase("returned_row").id;
  EXPECT_THAT(Complaint(DecideCase{id, "lift"}), HasSubstr("--days"));
  Do(DecideCase{.id = id, .answer = "lift", .days = 2});
  for (const Paper& part : {other, other, old_, other, old_}) {
    HoursPass("Police", 24, old_.type);
    EXPECT_EQ(send(part), "");
    EXPECT_EQ(Status(old_), "valid");
  }

  HoursPass("Police", 3UL * 24, old_.type);
  send(other);
  EXPECT_EQ(send(old_), "case:returned_row") << "No table of that span has had the row.";
  Do(DecideCase{OnlyCase("returned_row").id, "keep-suspended"});
  EXPECT_EQ(send(old_), "");
  EXPECT_EQ(Status(old_), "suspended");
}

TEST_F(Morning, AfterARestoreAJobStillEndsTheRecordsThatTheVaultHas) {
  Papers births(3);
  Do(Job("Register", {births[0], births[1]}));
  const std::string backup = BackUp();
  Do(Job("Register", births));
  Restore(backup);
  const absl::Status stopped = Try(Job("Register", births, "rsv")).status();
  EXPECT_EQ(ReasonOf(stopped), "lost_attestations");
  EXPECT_THAT(std::string(stopped.message()), HasSubstr("has revoked 1 and suspended 1"));
  EXPECT_EQ(Statuses(births), "rs-");
}

}  // namespace
}  // namespace symbolon::app::walk
