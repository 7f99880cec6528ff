// Records of one person find each other, and a new one waits for a clerk if it would undo a decision.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class SamePerson : public SmallOffice {
 protected:
  static AddRecord Checking(const Paper& paper) {
    AddRecord form = Form(paper);
    form.check = true;
    return form;
  }
  static std::string ProblemsIn(const AddRecord::Reply& reply) {
    return ReasonsOf(reply.refusals.empty() ? reply.warnings : reply.refusals);
  }
  std::string Problems(const Paper& paper) { return ProblemsIn(Do(Checking(paper))); }

  // Returns how many rows wait for a decision, and checks that no row is refused for another reason.
  static int HeldIn(const TableReport& report) {
    EXPECT_EQ(ReasonsOf(report.sums), report.sums.empty() ? "" : "needs_decision");
    return report.sums.empty() ? 0 : report.sums[0].rows;
  }
  int Held(const Papers& rows, const std::string& statuses = "") {
    return HeldIn(Do(CheckTable{Rows(rows, statuses)}));
  }
  // Puts so many strangers first that the rows after them are compared in the quick way.
  static Papers AfterStrangers(const Papers& rows) {
    Papers all;
    for (int year = 1900; year <= 2000; ++year) {
      const Paper stranger = Born("Stranger, Any", fmt::format("{}-02-14", year));
      all.push_back(rows[0].type == "birth" ? stranger : stranger.Card());
    }
    all.insert(all.end(), rows.begin(), rows.end());
    return all;
  }
  Paper Revoked(const Paper& paper, const std::string& ground = "") {
    Do(RevokeRecords{The(Add(paper))}, ground);
    return paper;
  }
};

TEST_F(SamePerson, RegisteringAnewAfterAnErrorWaitsOnlyIfMoreStandsAgainstIt) {
  const Paper plain = Add(Born("Plain, Odile")), suspected = Add(Born("Suspected, Odile")),
              forger = Add(Born("Forger, Odile")), unexplained = Add(Born("Unexplained, Odile"));
  Do(SuspendRecord{The(suspected)}, "fraud");
  Revoked(forger.Card(), "fraud");
  Revoked(plain.Card(), "lost");
  Do(SuspendRecord{The(unexplained)}, "error");
  Do(RevokeRecords{The(unexplained)});
  for (const Paper& birth : {plain, suspected, forger}) Do(RevokeRecords{The(birth)}, "error");
  EXPECT_EQ(Problems(plain.Again()), "person_was_revoked");
  for (const Paper& birth : {suspected, forger, unexplained})
    EXPECT_EQ(Problems(birth.Again()), "needs_decision") << birth.values.at("family_name");

  Publish({birth_});
  EXPECT_EQ(HeldIn(Do(PublishTable{Rows({birth_, birth_.Again()}, "rv")}, "error")), 0);
}

TEST_F(SamePerson, RegisteringAnewWaitsAfterACourtOrderButNotAfterTheHoldersRequest) {
  EXPECT_EQ(Problems(Revoked(Born("Ordered, Greta"), "court_order").Again()), "needs_decision");
  EXPECT_EQ(Problems(Revoked(Born("Requested, Greta"), "holder_request").Again()), "person_was_revoked");
}

TEST_F(SamePerson, AHeldRowFailsItsTableButStopsNoOtherRow) {
  const Paper erased = Add(Paper()), cancelled = Add(Paper());
  Do(EraseRecords{The(erased)});
  const Papers rows = {Revoked(birth_, "fraud").Again(),
                       Paper().With({{"registration_number", erased.number() + "/2025"}}), cancelled,
                       Paper()};
  const TableReport report = Publish(rows, "vvrv");
  EXPECT_TRUE(Says(report, {{"ok", false}, {"applied", true}}));
  EXPECT_EQ(HeldIn(report), 2);
  EXPECT_EQ(Statuses(rows), "--rv");
}

TEST_F(SamePerson, AnEndedBirthUnderANewNumberWaitsUntilAClerkDecides) {
  Revoked(Born("Dizon, Marta"), "fraud");
  Do(SuspendRecord{The(Add(Born("Ebora, Lina")))});
  const Paper renamed = Add(Born("Fajardo, Tess"));
  Do(CorrectRecord{The(renamed), {"given_name=Victoria"}});
  Do(RevokeRecords{The(renamed)});
  const Papers rows = {Born("Dizon Uy, Marta"), Born("Ebora, Lina"), renamed.Again(), Born("Dizon, Mirta")};
  EXPECT_EQ(Held(AfterStrangers(rows)), 3);
  EXPECT_EQ(Publish(rows, "", {.skip_bad = true}).attested, 1U);
  EXPECT_EQ(Do(ListTasks()).refused.at(0).rows, 3U);
  Publish(rows, "v", {.decide = "valid"});
  Publish(rows, "-v", {.decide = "suspended"});
  EXPECT_EQ(Statuses(std::span(rows).first(2)), "vs");
  Publish(rows, "--vv", {.decide = "revoked"});
  EXPECT_TRUE(Says(Publish(rows), {{"unchanged", 3}, {"ended", 1}, {"refused", 0}}));
}

TEST_F(SamePerson, ARowWaitsForAnEndedRowOfItsOwnTable) {
  UseNewVault();
  const Papers rows = {Born("Sison Go, Alma"), Born("Sison, Alma"), Born("Tan, Bess"), Born("Tan Co, Bess"),
                       Born("Sison, Elma")};
  EXPECT_EQ(Held(rows, "vrsvv"), 2);
  EXPECT_EQ(HeldIn(Publish(rows, "vrsvv", {.skip_bad = true})), 2);
  EXPECT_EQ(Publish(rows, "vrsvv", {.decide = "valid", .attest_revoked = true}).attested, 2U);
  EXPECT_EQ(HeldIn(Publish(rows, "vrsvv")), 0);
  EXPECT_EQ(Status(rows[0]), "valid");

  const Paper holder = Born("Uy, Cora"), copy = holder.Card(), ended = holder.Card();
  EXPECT_EQ(Held({copy, ended}, "vr"), 1);
  EXPECT_EQ(Held({holder.Card("2023-04-05"), ended}, "vr"), 0);
  Revoked(ended, "lost");
  EXPECT_EQ(HeldIn(Publish({copy, ended}, "vr")), 0);
}

TEST_F(SamePerson, AnUndoneRecordHoldsOnlyIfAClerkHasDecidedOnIt) {
  const Paper decided = Born("Vera, Dina"), plain = Born("Yap, Edna");
  const TableReport wrong = Publish({decided, plain});
  Do(SuspendRecord{The(decided)});
  Do(Undoing(wrong));
  EXPECT_EQ(Held(AfterStrangers({decided.Again(), plain.Again()})), 1);
}

TEST_F(SamePerson, ACorrectionIntoAnEndedIdentityWaitsButNotThatOfASurvivor) {
  Revoked(Born("Galang, Sonia"));
  EXPECT_EQ(Problems(Born("Galang, Sonya")), "person_was_revoked");
  CorrectRecord sister{The(Add(Born("Galang, Bea"))), {"given_name=Sonia"}};
  EXPECT_EQ(Outcome(sister), "needs_decision");
  sister.decide = "valid";
  EXPECT_EQ(Outcome(sister), "done");
  sister.decide = "";
  sister.set = {"birth_place=Cebu"};
  EXPECT_EQ(Outcome(sister), "done");

  const Paper survivor = Add(Born("Hizon, Karla")), duplicate = Add(Born("Hizon, Carla"));
  Do(RevokeDuplicates{The(duplicate), AttestationOf(survivor)});
  EXPECT_EQ(Outcome(CorrectRecord{The(survivor), {"given_name=Carla"}}), "done");
  EXPECT_EQ(Problems(duplicate.Again()), "needs_decision");
}

TEST_F(SamePerson, ADocumentWaitsAfterFraudButNotAfterALossOrItsExpiry) {
  const auto next_after = [&](const std::string& status, const std::string& ground,
                              const std::string& expiry) {
    const Paper holder = Born(NewName() + ", " + NewName()), card = Add(holder.Card("2020-01-10", expiry));
    if (status == "revoked") Do(RevokeRecords{The(card)}, ground);
    if (status == "suspended") Do(SuspendRecord{The(card)}, ground);
    return Problems(holder.Card("2024-09-01"));
  };
  EXPECT_EQ(next_after("revoked", "fraud", "2040-01-10"), "needs_decision");
  EXPECT_EQ(next_after("revoked", "fraud", "2021-01-10"), "");
  EXPECT_EQ(next_after("revoked", "lost", "2040-01-10"), "");
  EXPECT_EQ(next_after("suspended", "lost", "2040-01-10"), "");
  EXPECT_EQ(next_after("suspended", "court_order", "2040-01-10"), "needs_decision");
}

TEST_F(SamePerson, ADocumentIssuedAfterAConfirmedDeathWaitsAlsoUnderTheMarriedName) {
  const Paper birth = Add(Born("Natividad, Ines")), wife = Born("Ocampo, Ines"),
              late = wife.Card("2024-09-01");
  Add(birth.Marriage("Ocampo"));
  Confirm(NoticeOf(Add(wife.Death())), birth);
  EXPECT_EQ(Problems(wife.Card()), "");
  EXPECT_EQ(Held(AfterStrangers({late})), 1);
  EXPECT_FALSE(Do(Form(late)).ok);
  const RefusedInput waiting = Do(ListTasks()).refused.at(0);
  EXPECT_EQ(waiting.name + " " + waiting.reason, "identity_document needs_decision");
  EXPECT_TRUE(Do(Insisting(late)).is_new);
  EXPECT_EQ(std::ranges::count(Do(ListTasks()).refused, waiting.item, &RefusedInput::item), 0);
}

TEST_F(SamePerson, AConfirmedDeathHoldsAfterTheBirthIsErased) {
  const Paper birth = Add(Born("Wenceslao, Pilar"));
  Dies(birth);
  Do(EraseRecords{The(birth)});
  EXPECT_EQ(Held(AfterStrangers({birth.Card("2024-09-01")})), 1);
}

TEST_F(SamePerson, AnUndoneDocumentOfTheDeadWaitsLikeANewOne) {
  const Paper holder = Born("Xavier, Luz"), late = holder.Card("2024-09-01");
  const TableReport wrong = Publish({late});
  Confirm(NoticeOf(Add(holder.Death())), late);
  Do(Undoing(wrong));
  EXPECT_EQ(Held({late}), 1);
}

TEST_F(SamePerson, UndoingATableBringsNoHeldRecordBack) {
  const Papers rows = {Born("Yulo, Carmen"), Born("Zamora, Belen"), Born("Zamora, Belen")};
  Publish(rows);
  const TableReport wrong = Publish(rows, "rrr");
  const Paper forged = rows[0].Again();
  Do(Insisting(forged));
  Do(RevokeRecords{The(forged)}, "fraud");
  const std::string heard = Heard(Undoing(wrong));
  EXPECT_THAT(heard, HasSubstr(R"("act":"held")"));
  EXPECT_THAT(heard, HasSubstr("--again --decide valid"));
  EXPECT_EQ(Statuses(rows), "rvv");
  EXPECT_EQ(Publish(rows, "v", {.decide = "valid", .again = true}).attested, 1U);
}

TEST_F(SamePerson, ARestoreRemembersALaterFraud) {
  UseNewVault();
  const Paper revoked = Add(Born("Abad, Rosa").With({{"personal_number", NewNumber()}})),
              suspended = Add(Born("Bello, Nina").With({{"personal_number", NewNumber()}})),
              cleared = Add({}), survivor = Add(Add(birth_).Again());
  const RevokeDuplicates deduplicate{{{.attestation = {AttestationOf(birth_)}}, true},
                                     AttestationOf(survivor)};
  Do(SuspendRecord{The(suspended)}, "lost");
  const std::string backup = BackUp();
  Do(CorrectRecord{The(revoked), {"birth_place=Hue"}});
  Do(RevokeRecords{The(revoked)}, "fraud");
  for (const Paper& birth : {suspended, cleared}) Do(SuspendRecord{The(birth)}, "fraud");
  Do(ReinstateRecord{The(cleared)}, "fraud");
  Do(SuspendRecord{The(cleared)}, "lost");
  Do(deduplicate);
  Restore(backup);
  for (const HeldRows& hold : Do(ListTasks{{.yes = true, .revoke_lost = true}}).held)
    Do(ListTasks{{.dismiss = {hold.item}, .yes = true}});
  EXPECT_EQ(Outcome(deduplicate), "done");
  EXPECT_EQ(std::ranges::count(Show(suspended).causes.value(), "fraud"), 1);
  EXPECT_EQ(std::ranges::count(Show(cleared).causes.value(), "fraud"), 0);
  for (const Paper& birth : {revoked, suspended}) EXPECT_EQ(Problems(birth.Card()), "needs_decision");
}

TEST_F(SamePerson, AValidRecordInAnotherSpellingIsListedAsADuplicate) {
  Add(Born("Pineda, Julia"));
  EXPECT_EQ(ProblemsIn(Do(Form(Born("Pineda Sy, Julia")))), "same_person");
  EXPECT_TRUE(Says(Do(ListTasks()).duplicates.at(0), {{"records/0/attributes/family_name", "Pineda"},
                                                      {"records/1/attributes/family_name", "Pineda Sy"},
                                                      {"records/2", nullptr}}));
}

TEST_F(SamePerson, OnlyItsOwnerLearnsOfAMatchWithARestrictedRecordOnPostgres) {
  UseNewVault();
  Do(SuspendRecord{The(Add(Born("Quirino, Lea")))});
  MoveToPostgres();
  vault_->AddOfficesAndStaff();
  EXPECT_EQ(HeldIn(AsClerk("clerk-S", CheckTable{Rows(AfterStrangers({Born("de Quirino, Lea")}))}).value()),
            1);
  office_ = kNorth;
  const Paper hidden = AddRestricted(Born("Recto, Mila"));
  Do(RevokeRecords{The(hidden)}, "fraud");
  office_ = "";
  EXPECT_EQ(ProblemsIn(AsClerk("clerk-N", Checking(hidden.Again())).value()), "needs_decision");
  EXPECT_EQ(ProblemsIn(AsClerk("clerk-S", Form(hidden.Again())).value()), "");
  EXPECT_EQ(AsClerk("clerk-S", ListTasks()).value().duplicates.size(), 0U);
  EXPECT_EQ(AsClerk("clerk-N", ListTasks()).value().duplicates.size(), 1U);
}

}  // namespace
}  // namespace symbolon::app::walk
