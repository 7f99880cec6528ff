// Histories of single people through exports, forms, deaths and clerks' cases.

#include "tests/app/life.h"

#include "office/admission/vault_check.h"
#include "office/publish/publisher.h"

namespace symbolon::app::walk {
namespace {

TEST_F(Life, AnUnchangedExportLeavesACourtsCorrection) {
  Export(birth_);
  const Paper followed = birth_.With({{"family_name", "Respelt"}});
  Do(CorrectRecord{The(birth_), {"family_name=Respelt"}});
  Export(followed);
  Do(CorrectRecord{The(birth_), {"family_name=Ordered"}});
  EXPECT_EQ(Export(followed).unchanged, 1U);
  EXPECT_EQ(Value(birth_, "family_name"), "Ordered");
}

TEST_F(Life, AClerkConfirmsThatTheRegisterRemovesAFatherWhomAClerkHasAdded) {
  const Paper without = birth_.With({{"father_family_name", ""}});
  Export(without);
  Do(CorrectRecord{The(birth_), {"father_family_name=Added"}});
  Export(without.With({{"father_family_name", "Added"}}));
  Export(without);
  EXPECT_EQ(Value(birth_, "father_family_name"), "Added") << "this may be an old export";
  Do(DecideCase{OnlyCase("conflict").id, "take-row"});
  EXPECT_EQ(Value(birth_, "father_family_name"), "");
}

TEST_F(Life, UndoingASuspensionNeedsNoValuesOfAnEarlierUndoneReturn) {
  const auto undo = [&](const PublishTable::Reply& table) {
    return Do(UndoPublication{.publication = table.publication.value(), .yes = true}).ok;
  };
  const Paper moved = birth_.With({{"birth_place", "Tak"}});
  EXPECT_TRUE(undo(Export(birth_.With({{"birth_place", "Nan"}}))));
  EXPECT_TRUE(undo(Export(moved)));
  Add(moved);
  EXPECT_TRUE(undo(Export(moved, "suspended")));
  EXPECT_EQ(Status(birth_), "valid");
  EXPECT_EQ(Value(birth_, "birth_place"), "Tak");
}

TEST_F(Life, ASourceThatHasNotChangedLeavesAnotherSourcesCorrection) {
  const auto place_after = [&](const char* source, const char* place) {
    Export(birth_.With({{"birth_place", place}}), "valid", "status", source);
    return absl::AsciiStrToLower(Value(birth_, "birth_place"));
  };
  place_after("Town", "Nan");
  EXPECT_EQ(place_after("Court", "Tak"), "tak");
  Do(ReissueRecord{The(birth_)});
  EXPECT_EQ(place_after("Town", "Nan"), "tak");
  EXPECT_EQ(place_after("Town", "Loei"), "tak");
  Do(DecideCase{OnlyCase("conflict").id, "dismiss"});
  EXPECT_EQ(place_after("Town", "Loei"), "tak");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  place_after("Town", "Tak");
  EXPECT_EQ(place_after("Town", "Nan"), "tak") << "the court has replaced that value";
  EXPECT_EQ(place_after("Town", "Phrae"), "phrae") << "it had caught up, so this is its own change";
  EXPECT_EQ(place_after("Court", "Tak"), "phrae");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(Life, APassportIsKeptUntilItExpiresSoThatADeathReachesIt) {
  const Paper passport = birth_.Passport();
  AddRecord form = Form(passport);
  form.keep_years = 1;
  Do(form);
  EXPECT_EQ(Show(passport).keep_until.value().substr(0, 10), "2034-08-12");
  Sql(fmt::format(
      "UPDATE retention SET until = 1 WHERE id = {}; DELETE FROM settings WHERE name = 'expiry paused until'",
      Show(passport).id));
  Confirm(NoticeOf(Add(birth_.Death())), passport);
  EXPECT_EQ(Status(passport), "suspended");
}

TEST_F(Life, PassportsThatOutlastTheRetentionPeriodAreFoundAfterAKeyRotation) {
  SharedVault own;
  vault_ = &own;
  const std::string keys =
      "cd net/THA-DOPA/registrar; symbolon member lookup-keys --steward ../steward/steward.toml ";
  own.Shell(keys + "--budget all:travel_document:all:border:99");
  const Paper good = Add(birth_.Passport()), stolen = Add(Paper().Passport());
  Do(SuspendRecord{The(stolen)}, "lost");
  Sql("UPDATE retention SET until = 1; DELETE FROM settings WHERE name = 'expiry paused until'");
  Add({});
  own.Shell(keys + "--next-epoch --end-old");
  own.Shell(
      "symbolon network down net; cp net/THA-DOPA/registrar/lookup.seed net/THA-DOPA/node; symbolon network "
      "up net");
  own.UseProfile(own.profile());
  own.Do(TagRecords());
  const auto verdict = [&](const Paper& paper) {
    const std::string zone = paper.values.at("mrz");
    return Do(VerifyPaper{{}, {}, zone.substr(0, 44) + "\n" + zone.substr(44)}).json();
  };
  EXPECT_EQ(verdict(good)["ok"], true) << verdict(good);
  EXPECT_EQ(verdict(stolen)["reason"], "suspended") << verdict(stolen);
  vault_ = &Shared();
}

TEST_F(Life, AStaleSourceThatRunsForTheFirstTimeDoesNotHaveTheLastWord) {
  const Paper stale = birth_.With({{"birth_place", "Nan"}}), right = birth_.With({{"birth_place", "Tak"}});
  Export(stale);
  for (int month = 0; month < 2; ++month) {
    Export(right);
    Export(stale, "valid", "status", "Archive");
  }
  EXPECT_EQ(Value(birth_, "birth_place"), "Tak");
}

TEST_F(Life, ThePreviewOfAnUndoNamesARevivedRecordAfterManyCorrections) {
  std::vector<Paper> papers(office::kMaxShown + 1);
  for (Paper& paper : papers) paper.values["birth_place"] = "Nan";
  Do(PublishTable{Table(papers)});
  for (Paper& paper : papers) paper.values["birth_place"] = "Tak";
  const auto revived = Show(papers.back()).attestation_number;
  const TableRequest wrong = Table(papers);
  std::string rows = Contents(vault_->PathOf("status.csv"));
  vault_->Write("status.csv", rows.replace(rows.rfind("\nvalid,"), 7, "\nrevoked,"));
  const auto preview =
      Do(UndoPublication{.publication = Do(PublishTable{wrong}).publication.value(), .check = true});
  EXPECT_EQ(preview.records.size(), papers.size());
  EXPECT_TRUE(std::ranges::any_of(preview.records, [&](const auto& one) {
    return one.act == "restore" && one.attestation_number == revived;
  }));
}

TEST_F(Life, ADuplicateIsACase) {
  const auto kept = Show(Add(birth_)).attestation_number;
  const Paper second = Add(birth_.Again());
  const uint64_t id = OnlyCase("duplicate").id;
  EXPECT_FALSE(Try(DecideCase{id, "accept"}).ok());
  Do(DecideCase{id, "accept", kept});
  EXPECT_EQ(Status(second), "revoked");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(Life, ADecisionCountsAmongManyNamesakes) {
  std::vector<Paper> all(40);
  for (Paper& one : all)
    one = birth_.Again().With({{"mother_given_name", NewName()}, {"mother_family_name", "Common"}});
  Do(PublishTable{Table(all)});
  Do(SuspendRecord{The(all[0])});
  Do(RevokeRecords{The(all[1])}, "fraud");
  EXPECT_FALSE(Do(Form(all[0].Again())).ok);
  EXPECT_FALSE(Do(Form(all[1].Again())).ok);
  EXPECT_TRUE(Do(Form(all[2].Again())).same_person.has_value());
}

TEST_F(Life, TheWholeCheckOpensEachUndecidedCaseOnceAndChangesNoStatus) {
  vault_->Do(CheckRecords());
  SetUp();
  const Paper copy = Add(Add(birth_).Again()), deceased = Add({}), passport = Add(deceased.Passport());
  Do(RevokeRecords{The(birth_)}, "fraud");
  AddRecord decided = Form(birth_.Again());
  decided.decide = "valid";
  Do(decided);
  // Release 0.4.0 closed a notice together with the matches that the clerk had not ticked.
  Confirm(NoticeOf(Add(deceased.Death())), deceased);
  Sql(fmt::format("UPDATE notice_matches SET is_decided = 1 WHERE record = {}", Show(passport).id));
  SetUp();

  EXPECT_EQ(vault_->Do(CheckRecords()).opened, 2U);
  std::map<std::string, std::string> found;
  for (const ShownCase& one : Do(ListCases()).cases) found[one.reason] = one.record.value().number;
  EXPECT_EQ(found, (decltype(found){{"repeats_ended", copy.number()}, {"holder_died", passport.number()}}));
  EXPECT_EQ(Status(copy) + Status(passport), "validvalid");
  SetUp();
  EXPECT_EQ(vault_->Do(CheckRecords()).opened, 0U);
}

TEST_F(Life, AnInterruptedCheckContinues) {
  Add(birth_);
  {
    const auto vault = vault_->Open();
    const office::OfficeLog::As as(vault->log(), {office::SystemUser()});
    EXPECT_TRUE(absl::IsCancelled(
        office::CheckVault(*vault, [](uint64_t, uint64_t) { return absl::CancelledError(); }).status()));
  }
  Add({});
  EXPECT_EQ(vault_->Do(CheckRecords()).checked, 1U);
  EXPECT_FALSE(vault_->Do(CheckRecords()).resumed);
}

TEST_F(Life, ARefugeeIsProtectedUnderHerOtherNames) {
  const Paper fled = Add(birth_.With({{"nationality", "XXB"}}));
  const std::string married = NewName();
  const Paper child =
      Paper().With({{"mother_family_name", married}, {"mother_given_name", fled.values.at("given_name")}});
  const auto is_protected = [&](const Paper& paper) {
    const identity::Record record =
        std::move(office::CheckGiven(nullptr, {paper.type, paper.values})->record.value());
    return office::ClearanceOf(*vault_->Open(), {}, record).value().kind == office::Clearance::kForbidden;
  };
  EXPECT_FALSE(is_protected(child));
  Add(fled.Marriage(married).Without({"party_1_birth_date"}));
  EXPECT_TRUE(is_protected(child));
  Paper death = Add(child).Death();
  std::erase_if(death.values, [](const auto& one) { return one.first.starts_with("mother_"); });
  EXPECT_TRUE(is_protected(death)) << "only the child's birth names her";
}

TEST_F(Life, AFoundPassportStaysSuspendedForADeathUnlessItIsAnothers) {
  for (const bool is_another : {false, true}) {
    const Paper birth = Add({}), lost = Add(birth.Passport());
    Do(SuspendRecord{The(lost)}, "lost");
    const uint64_t notice = NoticeOf(Add(birth.Death()));
    Confirm(notice, birth);
    EXPECT_TRUE(Do(ShowNotice{.notice = notice}).waits);
    if (is_another) Do(DismissNotice{notice});
    Do(ReinstateRecord{The(lost)}, "lost");
    EXPECT_EQ(Status(lost), is_another ? "valid" : "suspended");
  }
}

TEST_F(Life, TheSurvivorOfADeathThatWasRegisteredTwiceStillCounts) {
  const Paper passport = Add(birth_.Passport()), first = Add(birth_.Death()), second = Add(birth_.Death());
  const uint64_t notice = NoticeOf(first);
  Do(DismissNotice{NoticeOf(second)});
  Confirm(notice, passport);
  Do(RevokeDuplicates{The(first), Show(second).attestation_number});
  Do(UndoDeath{notice, {}, true});
  EXPECT_EQ(Status(passport), "suspended");
}

TEST_F(Life, APassportReturnsSuspendedIfItsHolderHasDiedMeanwhile) {
  for (const bool by_undoing : {false, true}) {
    const Paper birth = Add({}), passport = Add(birth.Passport());
    const uint64_t wrong = Export(passport, "revoked").publication.value();
    Confirm(NoticeOf(Add(birth.Death())), birth);
    if (by_undoing) Do(UndoPublication{.publication = wrong, .yes = true});
    TableRequest right = Table({passport});
    right.again = true;
    Do(PublishTable{right});
    EXPECT_EQ(Status(passport), "suspended");
  }
}

TEST_F(Life, ADeathReachesThePassportInAFormerName) {
  for (const bool by_hand : {false, true}) {
    const Paper birth = Add({}), passport = Add(birth.Passport()),
                renamed = birth.With({{"family_name", "Newname"}});
    if (by_hand) Do(CorrectRecord{The(birth), {"family_name=Newname"}});
    Export(renamed);
    const uint64_t notice = NoticeOf(Add(renamed.Death()));
    Confirm(notice, birth);
    EXPECT_EQ(Do(Form(birth.Passport("2024-09-01"))).refusals.at(0).reason, "needs_decision");
    Confirm(notice, passport);
    EXPECT_EQ(Status(passport), "suspended");
  }
}

TEST_F(Life, EachCourtLiftsOnlyItsOwnOrder) {
  Add(birth_);
  EXPECT_FALSE(Do(SuspendRecord{The(birth_), "A 1"}, "court_order").stood_already);
  EXPECT_TRUE(Do(SuspendRecord{The(birth_), "A 1"}, "court_order").stood_already);
  Do(SuspendRecord{The(birth_), "B 2"}, "court_order");
  EXPECT_EQ(ReasonOf(Try(ReinstateRecord{The(birth_)}, "court_order").status()), "several_causes");
  EXPECT_EQ(ReasonOf(Try(ReinstateRecord{The(birth_), "", "C 3"}).status()), "no_such_reference");
  for (int repeated = 0; repeated < 2; ++repeated) Do(ReinstateRecord{The(birth_), "", "A 1"});
  EXPECT_EQ(Status(birth_), "suspended");
  Do(ReinstateRecord{The(birth_), "", "B 2"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Life, NamedSourcesNeedNoQuestionAndAreUndoneApart) {
  const Paper passport = Add(birth_.Passport());
  const uint64_t wrong = Export(passport, "suspended", "status", "office").publication.value();
  Export(passport, "suspended", "status", "police");
  Do(UndoPublication{.publication = wrong, .yes = true});
  Export(passport, "valid", "status", "office");
  EXPECT_EQ(Status(passport), "suspended");
  Export(passport, "valid", "new_heading", "police");
  EXPECT_EQ(Status(passport), "valid");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(Life, ALostPassportIsSuspendedAndNotIssuedAgain) {
  const Paper lost = Add(birth_.Passport());
  EXPECT_EQ(ReasonOf(Try(ReissueRecord{The(lost)}, "lost").status()), "lost_document");
  Do(SuspendRecord{The(lost)}, "lost");
  EXPECT_TRUE(Do(Form(birth_.Passport("2024-09-01").With({{"replaces_document_number", lost.number()}})))
                  .warnings.empty());
}

TEST_F(Life, ALostCardWithoutAZoneIsIssuedAgain) {
  const Paper card = Add(birth_.Card("2024-09-01"));
  const AttestationNumber lost = Show(card).attestation_number.value();
  Do(ReissueRecord{The(card)}, "lost");
  EXPECT_NE(Show(card).attestation_number.value(), lost);
  EXPECT_EQ(Status(card), "valid");
}

TEST_F(Life, ARestoreExposesNoRestrictedBirth) {
  SharedVault own;
  vault_ = &own;
  own.Shell(
      "cd net/THA-DOPA/registrar; symbolon member lookup-keys --steward ../steward/steward.toml --budget "
      "THA-DOPA:birth:no_place:registration:99");
  const auto is_found = [&](const Paper& paper) {
    LookUpPerson question{{{kAgency}, "birth", {"no_place"}, "registration"}};
    for (const char* const name : {"family_name", "given_name", "birth_date", "sex"})
      question.words.push_back(fmt::format("{}={}", name, paper.values.at(name)));
    return Do(question).json()["found"] == "one";
  };
  Add({});
  const std::string backup = own.Do(BackUpVault{own.PathOf("backup"), Passphrase}).backup;
  AddRecord form = Form(birth_);
  form.restricted = true;
  Do(form);
  own.UseProfile(own.profile());
  own.Shell("rm net/THA-DOPA/registrar/records.vault");
  own.Do(PlaceBackup{backup, Passphrase});
  own.Do(FinishRestore{});
  own.Do(ListTasks{{.yes = true, .revoke_lost = true}});
  const Paper ordinary;
  Do(PublishTable{Table({birth_, ordinary})});
  own.Do(TagRecords());
  EXPECT_TRUE(Show(birth_).restricted);
  EXPECT_FALSE(is_found(birth_));
  EXPECT_TRUE(is_found(ordinary));
  vault_ = &Shared();
}

TEST_F(Life, FraudFollowsAStatedNumber) {
  const office::GivenAttributes link = {{"birth_registration_number", Add(birth_).number()}};
  const Paper passport = Add(birth_.Passport().With(link));
  Do(RevokeRecords{The(birth_)}, "fraud");
  EXPECT_EQ(OnlyCase("birth_was_fraud").record.value().number, passport.number());
  Do(RevokeRecords{The(passport)}, "error");
  EXPECT_FALSE(Do(Form(birth_.Passport("2024-09-01").With(link))).ok);
  OnlyCase("rests_on_fraud");
}

TEST_F(Life, EachSuspicionOfFraudNeedsItsOwnAnswer) {
  const office::GivenAttributes link = {{"birth_registration_number", Add(birth_).number()}};
  Add(birth_.Passport().With(link));
  Do(PublishTable{Table({birth_}, "suspended")}, "fraud");
  Do(DecideCase{OnlyCase("birth_was_fraud").id, "dismiss"});
  EXPECT_FALSE(Do(Form(birth_.Passport("2024-09-01").With(link))).ok);
  Do(DecideCase{OnlyCase("rests_on_fraud").id, "dismiss"});
  Export(birth_);
  Do(SuspendRecord{The(birth_)}, "fraud");
  OnlyCase("birth_was_fraud");
  Do(ReinstateRecord{The(birth_)}, "fraud");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(Life, AHeldRowKeepsItsRestrictionAndTheSuspensionOfEachSource) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  const Paper again = birth_.Again();
  AddRecord form = Form(again);
  form.restricted = true;
  Do(form);
  for (const char* const source : {"Police", "Court"}) Export(again, "suspended", "status", source);
  TableRequest table = Table({again});
  table.decide = "valid";
  Do(PublishTable{table});
  EXPECT_TRUE(Show(again).restricted);
  for (const char* const source : {"Police", "Court"}) {
    EXPECT_EQ(Status(again), "suspended");
    Export(again, "valid", "status", source);
  }
  EXPECT_EQ(Status(again), "valid");
}

TEST_F(Life, AHeldSuspensionOutlastsTheErasureOfWhatHasHeldIt) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  const Paper again = birth_.Again();
  Export(again, "suspended", "status", "Police");
  Do(EraseRecords{The(birth_)});
  Export(again);
  EXPECT_EQ(Status(again), "suspended");
}

TEST_F(Life, ARecordReturnsSuspendedIfATableHasSaidSoMeanwhile) {
  Do(RevokeRecords{The(Add(birth_))}, "error");
  Export(birth_, "suspended", "status", "Police");
  EXPECT_EQ(Do(ReissueRecord{The(birth_), "valid"}).status.value(), "suspended");
}

TEST_F(Life, ACourtOrderInATableHoldsTheNextPassport) {
  Do(PublishTable{Table({Add(birth_.Passport())}, "suspended")}, "court_order");
  EXPECT_FALSE(Do(Form(birth_.Passport("2024-08-15"))).ok);
}

TEST_F(Life, EachLossInAnotherOfficesListOpensACase) {
  Add(birth_);
  for (int loss = 0; loss < 2; ++loss) {
    for (const char* const status : {"valid", "suspended"})
      vault_->Do(PublishTable{Table({birth_}, status)}, kSouth);
    Do(DecideCase{OnlyCase("ended_in_other_register").id, "dismiss"});
  }
}

TEST_F(Life, WhatOnlyOneOfficeMayKnowBecomesItsCase) {
  vault_->Do(Form(Add(birth_).Passport().With({{"birth_registration_number", birth_.number()}})), kSouth);
  const std::string name = NewName();
  Do(CorrectRecord{The(birth_), {"family_name=" + name}, {}, true});
  const uint64_t notice = NoticeOf(Add(birth_.With({{"family_name", name}}).Death()));
  Confirm(notice, birth_);
  EXPECT_TRUE(vault_->Do(ShowNotice{.notice = notice}, kSouth).records.empty());
  Do(DecideCase{OnlyCase("holder_died").id, "dismiss"});
  Do(RestrictRecord{{.words = {birth_.number()}, .type = "birth"}});
  Do(RevokeRecords{The(birth_)}, "fraud");
  OnlyCase("birth_was_fraud");
  EXPECT_TRUE(vault_->Do(ListCases(), kSouth).cases.empty());
}

TEST_F(Life, SourcesGoWithARecordToAnotherOffice) {
  const Paper stale = birth_.With({{"birth_place", "Nan"}});
  for (const char* const source : {"Town", "Church"}) Export(stale, "valid", "status", source);
  HandOverRecords handing{kNorth, kSouth};
  handing.records.attestation = {Show(birth_).attestation_number.value()};
  handing.yes = true;
  vault_->Do(handing);
  office_ = kSouth;
  Export(stale.With({{"birth_place", "Tak"}}), "valid", "status", "Town");
  EXPECT_EQ(Export(stale, "valid", "status", "Church").unchanged, 1U);
}

TEST_F(Life, FraudFollowsAFormerNumberAndAReinstatementWarnsOfIt) {
  const Paper passport = Add(Add(birth_).Passport().With({{"birth_registration_number", birth_.number()}})),
              renumbered = birth_.Again();
  Do(CorrectRecord{The(birth_), {"registration_number=" + renumbered.number()}});
  Do(RevokeRecords{The(renumbered)}, "fraud");
  OnlyCase("birth_was_fraud");
  Do(SuspendRecord{The(passport)}, "lost");
  EXPECT_EQ(Do(ReinstateRecord{The(passport)}, "lost").warnings.value().at(0).reason, "objection_overridden");
}

TEST_F(Life, AConfirmedDeathOutlastsTheErasureOfItsRecord) {
  const Paper born = Add(birth_.With({{"personal_number", NewNumber()}})), passport = Add(born.Passport());
  Do(SuspendRecord{The(passport)}, "lost");
  const Paper death = Add(born.Death());
  Confirm(NoticeOf(death), born);
  Do(EraseRecords{The(death)});
  Do(ReinstateRecord{The(passport)}, "lost");
  EXPECT_EQ(Status(passport), "suspended");
}

TEST_F(Life, FraudThatIsFoundAfterARevocationStillReachesThePassports) {
  const Paper born = Add(birth_.With({{"personal_number", NewNumber()}}));
  Add(born.Passport());
  for (const char* const ground : {"error", "fraud"}) Do(RevokeRecords{The(born)}, ground);
  OnlyCase("birth_was_fraud");
  EXPECT_FALSE(Do(Form(born.Passport("2024-09-01"))).ok);
}

TEST_F(Life, FraudReachesThePassportOfASurvivor) {
  const Paper survivor = Add(Add(birth_).Again().With({{"personal_number", NewNumber()}}));
  Add(survivor.Passport());
  Do(SuspendRecord{The(birth_)}, "fraud");
  Do(RevokeDuplicates{The(birth_), Show(survivor).attestation_number});
  OnlyCase("birth_was_fraud");
}

TEST_F(Life, FraudReachesAPassportThatACorrectionLinks) {
  const std::string number = NewNumber();
  Add(Add(birth_).With({{"personal_number", number}, {"family_name", NewName()}}).Passport());
  Do(SuspendRecord{The(birth_)}, "fraud");
  Do(CorrectRecord{The(birth_), {"personal_number=" + number}});
  OnlyCase("birth_was_fraud");
}

TEST_F(Life, ASurvivorInheritsFromADuplicateThatATableHasRevoked) {
  const Paper survivor = Add(Add(birth_).Again());
  Do(SuspendRecord{The(birth_)}, "court_order");
  Export(birth_, "revoked");
  Do(RevokeDuplicates{The(birth_), Show(survivor).attestation_number});
  EXPECT_EQ(Status(survivor), "suspended");
}

TEST_F(Life, AfterAnUndoAStaleSourceStillLeavesTheOthersCorrection) {
  const auto table = [&](const char* source, const char* place) {
    return Table({birth_.With({{"birth_place", place}})}, "valid", "status", source);
  };
  for (const char* const source : {"Court", "Town"}) Do(PublishTable{table(source, "Nan")});
  Do(PublishTable{table("Court", "Tak")});
  PublishTable wrong{table("Town", "Loei")};
  wrong.decide = "valid";
  const uint64_t publication = Do(wrong).publication.value();
  const TableRequest earlier = table("Court", "Tak");
  EXPECT_TRUE(Do(UndoPublication{publication, earlier.file, earlier.mapping, false, false, true}).ok);
  Do(PublishTable{table("Town", "Nan")});
  EXPECT_EQ(Value(birth_, "birth_place"), "Tak");
}

TEST_F(Life, ASuspensionUnderARevokedNumberBringsThePersonsOtherRecordBeforeAClerk) {
  const Paper other = Add(Add(birth_).Again());
  Do(RevokeRecords{The(birth_)}, "duplicate");
  Export(birth_, "suspended", "status", "Police");
  EXPECT_EQ(OnlyCase("repeats_ended").record.value().number, other.number());
}

TEST_F(Life, AnUndoLeavesAnotherSourcesRevocationAlsoFromAnEqualFile) {
  const uint64_t first = Export(Add(birth_), "revoked", "status", "Town").publication.value();
  Export(birth_, "revoked", "status", "Court");
  Do(UndoPublication{.publication = first, .yes = true});
  EXPECT_EQ(Status(birth_), "revoked");
}

}  // namespace
}  // namespace symbolon::app::walk
