// The office's three guarantees (docs/reference/life.md), each in the histories that would break it.

#include "office/rules/admission_words.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class Guarantees : public Life {
 protected:
  // A police list has another status column, and lacks three attributes.
  PublishTable PoliceList(const Paper& passport, const std::string& status) {
    return {Table({passport.Without({"personal_number", "birth_place", "birth_registration_number"})}, status,
                  "alert")};
  }
  Paper AddPassport() {
    return Add(Paper().Passport().With({{"personal_number", NewNumber()},
                                        {"birth_place", "Nan"},
                                        {"birth_registration_number", NewNumber()}}));
  }
  // Returns a second registration that waits, because the first one is suspended for fraud.
  Paper AddForgery() {
    Do(SuspendRecord{The(Add(birth_))}, "fraud");
    return birth_.Again();
  }
  PublishTable Deciding(const std::vector<Paper>& papers, const std::string& source = "") {
    PublishTable table{Table(papers, "valid", "status", source)};
    table.decide = "valid";
    table.again = true;
    return table;
  }
  bool IsPublished(const Paper& paper) {
    return Try(ShowRecord{{.words = {paper.number()}, .type = paper.type}}).ok();
  }
  bool HasNoCase() { return Do(ListCases()).cases.empty(); }
  static bool Warns(const auto& warnings, const std::string& reason) {
    return std::ranges::any_of(warnings, [&](const auto& one) { return one.reason == reason; });
  }
};

TEST_F(Guarantees, ANarrowerListChangesOnlyTheStatus) {
  for (const bool corrects : {false, true}) {
    const Paper passport = AddPassport();
    const auto before = Show(passport);
    for (const std::string status : {"suspended", "valid"}) {
      PublishTable list = PoliceList(passport, status);
      list.correct = corrects;
      const auto done = Do(list);
      EXPECT_TRUE(done.ok);
      EXPECT_EQ(done.unchanged, 1U);
      EXPECT_EQ(Status(passport), status);
    }
    EXPECT_EQ(Show(passport).attestation_number, before.attestation_number);
  }
}

TEST_F(Guarantees, ANarrowerListLeavesTheLatinFormOfANameThatItLacks) {
  Export(birth_.With({{"mother_family_name", "Derived"},
                      {"father_family_name", "ศรีสุข"},
                      {"father_family_name_latin", "Srisuk"}}));
  EXPECT_EQ(Export(birth_, "valid", "alert", "Police").unchanged, 1U);
  EXPECT_EQ(Value(birth_, "mother_family_name_latin") + Value(birth_, "father_family_name_latin"),
            "DERIVEDSRISUK");
}

TEST_F(Guarantees, ANarrowerListCorrectsOnlyWhatItMaps) {
  const Paper passport = AddPassport();
  Do(PoliceList(passport.With({{"issuing_authority", "Consulate"}}), "valid"));
  EXPECT_EQ(Value(passport, "issuing_authority"), "Consulate");
  EXPECT_EQ(Value(passport, "personal_number"), passport.values.at("personal_number"));
  EXPECT_EQ(Value(passport, "birth_place"), "Nan");
}

TEST_F(Guarantees, AnAcceptedRowIsSilentWhereItsTableWas) {
  const Paper passport = AddPassport();
  Do(CorrectRecord{The(passport), {"issuing_authority=Embassy"}});
  Do(PoliceList(passport.With({{"issuing_authority", "Consulate"}}), "valid"));
  ShownCase conflict = OnlyCase("conflict");
  EXPECT_EQ(conflict.row.value().attributes["birth_place"], "Nan");
  Do(DecideCase{conflict.id, "take-row"});
  EXPECT_EQ(Value(passport, "issuing_authority") + Value(passport, "birth_place"), "ConsulateNan");
}

TEST_F(Guarantees, ANarrowerListCannotMakeARecordContradictItself) {
  const Paper death = Add(birth_.Death());
  PublishTable list{Table({death.Without({"birth_date"}).With({{"death_date", "2024-08-01"}})}, "suspended")};
  list.decide = "valid";
  Do(list);
  EXPECT_EQ(Status(death) + Value(death, "death_date"), "suspended2024-08-19");
  EXPECT_EQ(ReasonOf(Try(DecideCase{OnlyCase("conflict").id, "take-row"}).status()), "needs_decision");
}

TEST_F(Guarantees, AnAcceptedRowBringsNoLiftedSuspensionBack) {
  const Paper passport = AddPassport(), moved = passport.With({{"issuing_authority", "Consulate"}});
  Do(CorrectRecord{The(passport), {"issuing_authority=Embassy"}});
  Do(PoliceList(moved, "suspended"));
  PublishTable found = PoliceList(moved, "valid");
  found.correct = false;
  found.skip_bad = true;
  Do(found);
  Do(DecideCase{OnlyCase("conflict").id, "take-row"});
  EXPECT_EQ(Status(passport), "valid");
}

TEST_F(Guarantees, ARefusalOfValuesStopsALiftingButNoSuspension) {
  const Paper passport = AddPassport().With({{"issuing_authority", "Misspelt"}});
  const Paper fresh = Paper().Passport().With({{"issuing_authority", "Embassy"}});
  for (const std::string status : {"suspended", "valid"}) {
    PublishTable list{
        Table({passport.Without({"personal_number", "birth_place", "birth_registration_number"}), fresh},
              status, "alert")};
    list.correct = false;
    const auto done = Do(list);
    EXPECT_EQ(done.refusals.at(0).reason, "changed_since_published");
    EXPECT_EQ(Status(passport), "suspended");
  }
  EXPECT_EQ(Value(passport, "issuing_authority"), "");
  EXPECT_FALSE(IsPublished(fresh));
}

TEST_F(Guarantees, ARowWithOtherValuesRevokesItsRecordAlthoughItsTableMayNotCorrect) {
  const Paper passport = AddPassport();
  PublishTable list{Table({passport.With({{"birth_place", "Naan"}})}, "revoked", "alert")};
  list.correct = false;
  Do(list);
  EXPECT_EQ(Status(passport), "revoked");
}

TEST_F(Guarantees, AValidRowOfAnotherPersonLiftsNothing) {
  const Paper twin = Add(birth_.Again().With({{"given_name", NewName()}}));
  Export(birth_, "suspended");
  const Paper stranger = birth_.With({{"family_name", NewName()}, {"given_name", NewName()}});
  for (const Paper& row : {stranger, twin.With({{"registration_number", birth_.number()}})}) {
    PublishTable table{Table({row})};
    table.skip_bad = true;
    EXPECT_EQ(Do(table).refused, 1U);
    EXPECT_EQ(Status(birth_), "suspended");
  }
}

TEST_F(Guarantees, AValidRowWithAnotherGivenNameAndSexLiftsNothing) {
  Export(birth_, "suspended");
  for (const std::string sex : {"M", "F"}) {
    PublishTable table{Table({birth_.With({{"given_name", NewName()}, {"sex", sex}})})};
    table.correct = false;
    table.skip_bad = true;
    Do(table);
    EXPECT_EQ(Status(birth_), sex == "M" ? "suspended" : "valid");
  }
}

TEST_F(Guarantees, ANarrowerListAfterAnUndoLeavesTheRegisterItsValues) {
  const Paper passport = Paper().Passport().With({{"birth_place", "Nan"}});
  Do(UndoPublication{.publication = Export(passport).publication.value(), .yes = true});
  Do(PoliceList(passport, "suspended"));
  Export(passport);
  EXPECT_EQ(Value(passport, "birth_place"), "Nan");
}

TEST_F(Guarantees, ARemovedValueStaysRemovedWhenItsSourceLaterDropsTheColumn) {
  const Paper passport = Paper().Passport().With({{"birth_place", "Nan"}});
  Export(passport, "valid", "status", "Passports");
  Export(passport, "valid", "alert", "Tribunal");
  Export(passport.With({{"birth_place", ""}}), "valid", "status", "Passports");
  ASSERT_EQ(Value(passport, "birth_place"), "");
  Export(passport.Without({"birth_place"}), "valid", "status", "Passports");
  Export(passport, "suspended", "alert", "Tribunal");
  EXPECT_EQ(Status(passport) + Value(passport, "birth_place"), "suspended");
}

TEST_F(Guarantees, AfterAnAdoptionEveryChangeByAJobWaits) {
  const Paper born = birth_.With({{"mother_family_name", "First"}, {"father_family_name", ""}});
  Export(born);
  Do(CorrectRecord{The(born), {"mother_family_name=Adoptive"}, {}, true});
  const Paper completed = born.With({{"father_family_name", "Biological"}});
  Export(completed);
  Do(DecideCase{OnlyCase("conflict").id, "keep-record"});
  EXPECT_EQ(Do(Deciding({completed})).unchanged, 1U);
  EXPECT_EQ(Value(born, "father_family_name"), "");
  EXPECT_TRUE(HasNoCase());
}

TEST_F(Guarantees, AnUndoBringsNoFatherBackAfterAnAdoption) {
  const Paper born = birth_.With({{"father_family_name", "Biological"}});
  Export(born);
  const auto wrong = Export(born.With({{"father_family_name", ""}})).publication.value();
  Do(CorrectRecord{The(born), {"mother_family_name=Adoptive"}, {}, true});
  const TableRequest earlier = Table({born});
  const auto done = Do(UndoPublication{
      .publication = wrong, .earlier = earlier.file, .mapping = earlier.mapping, .yes = true});
  EXPECT_EQ(done.kept_adoptions, 1U);
  EXPECT_EQ(Value(born, "father_family_name"), "");
}

TEST_F(Guarantees, AnOldExportReversesNoAdoptionOfWhichOnlyTheBreakIsKnown) {
  // Release 0.4.0 forgot the former values once the register had followed. A reissue stands in for that.
  Export(birth_);
  Export(birth_.With({{"family_name", "Adoptive"}}));
  const auto id = Show(birth_).id;
  Do(ReissueRecord{The(birth_)});
  Sql(fmt::format("INSERT INTO unlinked VALUES ({})", id));
  Export(birth_);
  OnlyCase("conflict");
  EXPECT_EQ(Value(birth_, "family_name"), "Adoptive");
}

TEST_F(Guarantees, KeepingTheRecordCoversWhatTheCaseNamesAlthoughTheRecordHasChangedSince) {
  UseNewVault();  // The shared one has more sources than a vault keeps apart.
  const auto with = [&](const std::string& place) { return birth_.With({{"birth_place", place}}); };
  Export(with("Nan"));
  Export(with("Tak"), "valid", "decree", "Court");
  Export(with("Loei"));
  Do(CorrectRecord{The(birth_), {"birth_place=Phrae"}});
  Export(with("Phrae"), "valid", "decree", "Court");
  Do(DecideCase{OnlyCase("conflict").id, "keep-record"});
  Export(with("Loei"));
  EXPECT_EQ(Value(birth_, "birth_place"), "Phrae");
}

TEST_F(Guarantees, ARefusalStandsAgainstEveryJob) {
  const Paper forged = AddForgery(), honest = birth_.Again();
  Do(PublishTable{Table({forged})});
  Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"}, "fraud");
  Sql("UPDATE cases SET until = 1 WHERE state = 1");
  const auto done = Do(Deciding({forged, honest}));
  EXPECT_EQ(done.kept_refused, 1U);
  EXPECT_EQ(done.sums.at(0).sentence, office::kKeptRefused);
  Do(Deciding({forged}, "Hospital"));
  EXPECT_TRUE(IsPublished(honest));
  EXPECT_FALSE(IsPublished(forged));
  EXPECT_TRUE(HasNoCase());
}

TEST_F(Guarantees, ARefusedRowWithNewFactsNeedsAClerksOwnAnswer) {
  const Paper forged = AddForgery();
  Export(forged);
  Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"});
  Do(ReinstateRecord{The(birth_)});
  Do(Deciding({forged}));
  EXPECT_FALSE(IsPublished(forged));
  Do(DecideCase{OnlyCase("revoked_by_other").id, "keep-refused"});
  EXPECT_FALSE(Do(Form(forged)).ok);
  EXPECT_TRUE(HasNoCase());
  AddRecord form = Form(forged);
  form.decide = "valid";
  EXPECT_TRUE(Do(form).ok);
}

TEST_F(Guarantees, ARefusalOutlastsARevokedRowOfTheSameSource) {
  const Paper forged = AddForgery();
  Export(forged);
  Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"});
  Export(forged, "revoked", "cancelled");
  PublishTable again{Table({forged}, "valid", "cancelled")};
  again.decide = "valid";
  again.again = true;
  EXPECT_EQ(Do(again).kept_refused, 1U);
  EXPECT_FALSE(IsPublished(forged));
}

TEST_F(Guarantees, ARefusalIsNotAskedAgainAfterAHandOver) {
  UseNewSharedVault();
  const Paper forged = AddForgery();
  Export(forged);
  Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"});
  HandOverRecords handing{kNorth, kSouth};
  handing.yes = true;
  vault_->Do(handing);
  office_ = kSouth;
  EXPECT_EQ(Do(Deciding({forged})).kept_refused, 1U);
  EXPECT_TRUE(HasNoCase());
}

TEST_F(Guarantees, ARefusalOutlastsARenumbering) {
  UseNewSharedVault();
  const Paper forged = AddForgery();
  Export(forged);
  Do(DecideCase{OnlyCase("repeats_ended").id, "keep-refused"});
  const auto renumbered = [](const Paper& one) {
    return one.With({{"registration_number", "2024-" + one.number()}});
  };
  const TableRequest table = Table({renumbered(birth_)});
  Do(RenumberRecords{.file = table.file, .mapping = table.mapping, .yes = true});
  EXPECT_EQ(Do(Deciding({renumbered(birth_), renumbered(forged)})).kept_refused, 1U);
}

TEST_F(Guarantees, AgainBringsBackOnlyWhatItsOwnSourceHasRevoked) {
  const Paper stolen = Paper().Passport(), mistaken = Paper().Passport(), forged = Paper().Passport(),
              never_published = Paper().Passport();
  Do(PublishTable{Table({stolen, mistaken, forged})});
  Do(PublishTable{Table({stolen, never_published}, "revoked", "alert", "Police")}, "lost");
  Do(RevokeRecords{The(forged)}, "fraud");
  Export(mistaken, "revoked");
  PublishTable again{Table({stolen, mistaken, forged, never_published})};
  again.again = true;
  const auto done = Do(again);
  EXPECT_EQ(done.refused, 2U);
  EXPECT_TRUE(Warns(done.warnings, "ended_by_clerk"));
  EXPECT_EQ(Status(stolen) + Status(mistaken) + Status(forged), "revokedvalidrevoked");
  EXPECT_FALSE(IsPublished(never_published));
  EXPECT_EQ(std::ranges::count(Do(ListCases()).cases, "revoked_by_other", &ShownCase::reason), 3);
}

TEST_F(Guarantees, AgainBringsBackWhatItsOwnLogInHasRevokedWithoutAGround) {
  Export(birth_);
  Do(RevokeRecords{The(birth_)});
  PublishTable again{Table({birth_})};
  again.again = true;
  Do(again);
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Guarantees, AgainLeavesWhatAnotherLogInHasRevokedWithoutAGround) {
  UseNewVault();
  Export(birth_);
  for (const char* const name : {"ana", "ben"}) vault_->Do(AddClerk{name, "clerk", Passphrase});
  const Principal ana = Principal::Person(vault_->Member("ana"), Channel::kTerminal);
  const Principal ben = Principal::Person(vault_->Member("ben"), Channel::kTerminal);
  ASSERT_TRUE(vault_->command().Call(ana, RevokeRecords{The(birth_)}).ok());
  PublishTable again{Table({birth_})};
  again.again = true;
  ASSERT_TRUE(vault_->command().Call(ben, again).ok());
  EXPECT_EQ(Status(birth_), "revoked");
  ASSERT_TRUE(vault_->command().Call(ana, again).ok());
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Guarantees, ARecordReturnsWithTheLastStatusOfASourceWhoseRowHasWaited) {
  for (const std::string last : {"suspended", "valid"}) {
    const Paper passport = AddPassport();
    Do(RevokeRecords{The(passport)}, "court_order");
    PublishTable list = PoliceList(passport, "suspended");
    list.again = true;
    Do(list);
    Do(PoliceList(passport, last));
    // A case is asked anew if its record's causes have changed since it was opened.
    if (!Try(DecideCase{OnlyCase("revoked_by_other").id, "publish"}).ok())
      Do(DecideCase{OnlyCase("revoked_by_other").id, "publish"});
    EXPECT_EQ(Status(passport), last);
  }
}

TEST_F(Guarantees, ARevocationCountsAlsoAfterManyOfAnotherSource) {
  const Paper stolen = Paper().Passport();
  Export(stolen);
  for (int night = 0; night < 4; ++night) Do(PublishTable{Table({stolen, Paper().Passport()}, "revoked")});
  Export(stolen, "revoked", "alert", "Police");
  PublishTable again{Table({stolen})};
  again.again = true;
  Do(again);
  EXPECT_EQ(Status(stolen), "revoked");
}

TEST_F(Guarantees, ANewSourceBringsNoReplacedValueBack) {
  Export(birth_);
  Export(birth_.With({{"family_name", "Ordered"}}), "valid", "decree", "Court");
  Export(birth_, "valid", "shelf", "Basement");
  OnlyCase("conflict");
  EXPECT_EQ(Value(birth_, "family_name"), "Ordered");
}

TEST_F(Guarantees, AnOldExportBringsBackNoneOfAClerksEarlierValues) {
  const auto with = [&](const std::string& place) { return birth_.With({{"birth_place", place}}); };
  Export(with("Nan"));
  for (const std::string place : {"Tak", "Loei"}) {
    Do(CorrectRecord{The(birth_), {"birth_place=" + place}});
    Export(with(place));
  }
  Export(with("Phrae"));
  for (const std::string place : {"Nan", "Tak"}) {
    Export(with(place));
    OnlyCase("conflict");
    EXPECT_EQ(Value(birth_, "birth_place"), "Phrae");
  }
}

TEST_F(Guarantees, FindingAPassportLiftsNoCourtsBan) {
  const Paper passport = AddPassport();
  Do(PublishTable{Table({passport}, "suspended", "ban", "Court")}, "court_order");
  for (const std::string status : {"suspended", "valid"}) Do(PoliceList(passport, status), "lost");
  Do(ReinstateRecord{The(passport)}, "lost");
  EXPECT_EQ(Status(passport), "suspended");

  Do(PoliceList(passport, "suspended"), "lost");
  Export(passport, "valid", "ban", "Court");
  Do(ReinstateRecord{The(passport)}, "lost");
  EXPECT_EQ(Status(passport), "valid");
}

TEST_F(Guarantees, ASourcesGraverGroundReplacesItsLoss) {
  const Paper passport = AddPassport();
  for (const std::string ground : {"lost", "court_order", "lost"})
    Do(PoliceList(passport, "suspended"), ground);
  Do(PoliceList(passport, "valid"), "lost");
  Do(ReinstateRecord{The(passport)}, "lost");
  EXPECT_EQ(Status(passport), "suspended");
}

TEST_F(Guarantees, AHeldRowsSuspensionKeepsItsGround) {
  const Paper again = AddForgery();
  Do(PublishTable{Table({again}, "suspended", "ban", "Court")}, "court_order");
  Do(DecideCase{OnlyCase("repeats_ended").id, "publish"});
  Do(ReinstateRecord{The(again)}, "lost");
  EXPECT_EQ(Status(again), "suspended");
}

TEST_F(Guarantees, OneAnswerSaysThatANamesakeLives) {
  const uint64_t notice = NoticeOf(Add(Add(birth_).Death()));
  Confirm(notice, birth_);
  const Paper passport = birth_.Passport("2024-09-01");
  Do(Form(passport));
  Do(DecideCase{OnlyCase("after_death").id, "publish"});
  for (const std::string status : {"suspended", "valid"}) Do(PoliceList(passport, status));
  EXPECT_EQ(Status(passport), "valid");
  EXPECT_FALSE(Do(ShowNotice{.notice = notice}).waits);
}

TEST_F(Guarantees, AChangeOfBothNamesIsACaseIfThePersonalNumberAgrees) {
  const Paper born = birth_.With({{"personal_number", NewNumber()}}),
              other = Paper().With({{"personal_number", ""}});
  Export(born);
  const std::string name = NewName();
  Do(PublishTable{Table({born.With({{"family_name", name}, {"given_name", NewName()}}), other})});
  EXPECT_TRUE(IsPublished(other));
  Do(DecideCase{OnlyCase("other_names").id, "publish"});
  EXPECT_EQ(Value(born, "family_name"), name);
}

TEST_F(Guarantees, TheCheckDoesNotQuestionTheVictimOfAnIdentityTheft) {
  vault_->Do(CheckRecords());
  Do(RevokeRecords{The(Add(Add(birth_).Again()))}, "fraud");
  EXPECT_EQ(vault_->Do(CheckRecords()).opened, 0U);
}

TEST_F(Guarantees, ARecordThatARowCorrectsAndReinstatesIsNotSaidToStaySuspended) {
  Export(birth_, "suspended");
  EXPECT_EQ(Export(birth_.With({{"family_name", "Respelt"}})).still_suspended, 0U);
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Guarantees, ACorrectionByHandGetsTheWarningsOfAForm) {
  const Paper first = Add(birth_.Passport()), second = Add(birth_.Passport("2024-08-15"));
  const auto done = Do(CorrectRecord{The(second), {"replaces_document_number=" + first.number()}});
  EXPECT_TRUE(Warns(done.warnings.value(), "replaced_document_valid"));
}

}  // namespace
}  // namespace symbolon::app::walk
