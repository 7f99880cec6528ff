// Two sources, a duplicate and its survivor: each decision stands until whoever has made it takes it back.

#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

class LifeWithSources : public Life {
 protected:
  uint64_t From(const char* source, const Paper& paper, const char* status = "valid") {
    return Export(paper, status, "status", source).publication.value_or(0);
  }
  void Undo(uint64_t publication) { Do(UndoPublication{.publication = publication, .yes = true}); }
  void Keep(const Paper& survivor) { Do(RevokeDuplicates{The(birth_), Show(survivor).attestation_number}); }
  Paper BornIn(const char* place) const { return birth_.With({{"birth_place", place}}); }
  void CorrectByHand() {
    for (const char* const source : {"Town", "Court"}) From(source, BornIn("Nan"));
    Do(CorrectRecord{The(birth_), {"birth_place=Tak"}});
  }
};

TEST_F(LifeWithSources, ATableThatSuspendsADuplicateAndReinstatesItsSurvivorOpensACase) {
  const Paper survivor = Add(Add(birth_).Again());
  Keep(survivor);
  From("Police", survivor, "suspended");
  const PublishTable both{Table({birth_, survivor}, "valid", "status", "Police")};
  Edit(both.file, "valid," + Row(birth_), "suspended," + Row(birth_));
  Do(both);
  EXPECT_EQ(Status(survivor), "valid");
  OnlyCase("duplicate_ended");
}

TEST_F(LifeWithSources, TheRowOfADuplicateGivesItsSurvivorACaseOnce) {
  const Paper survivor = Add(Add(birth_).Again());
  Keep(survivor);
  From("Police", birth_, "suspended");
  EXPECT_EQ(Status(survivor), "valid");
  OnlyCase("duplicate_ended");
  const uint64_t lifted = From("Police", birth_);
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  Undo(lifted);
  EXPECT_EQ(Status(survivor), "valid");
  Do(DecideCase{OnlyCase("duplicate_ended").id, "keep-status"});
  From("Police", birth_, "suspended");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(LifeWithSources, ASurvivorsOwnValidRowLiftsWhatItHasInherited) {
  const Paper survivor = Add(Add(birth_).Again());
  From("Town", birth_, "suspended");
  Keep(survivor);
  From("Court", survivor);
  From("Town", birth_, "revoked");
  EXPECT_EQ(Status(survivor), "suspended");
  const uint64_t lifted = From("Town", survivor);
  From("Town", birth_, "suspended");
  EXPECT_EQ(Status(survivor), "valid");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  Undo(lifted);
  EXPECT_EQ(Status(survivor), "suspended");
}

TEST_F(LifeWithSources, APersonWhoseTwoRecordsAreBothRevokedComesBeforeAClerk) {
  const Paper survivor = Add(Add(birth_).Again());
  Keep(survivor);
  PublishTable table{Table({birth_, survivor})};
  Edit(table.file, "\nvalid," + Row(survivor), "\nrevoked," + Row(survivor));
  EXPECT_TRUE(Do(table).ok);
  EXPECT_EQ(Status(birth_) + Status(survivor), "revokedrevoked");
  const std::vector<ShownCase> cases = Do(ListCases()).cases;
  ASSERT_EQ(cases.size(), 1U);
  Do(DecideCase{cases[0].id, "publish"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(LifeWithSources, ASurvivorThatReturnsBesideItsSuspendedDuplicateGetsACase) {
  const Paper survivor = Add(Add(birth_).Again());
  Keep(survivor);
  From("Town", survivor, "revoked");
  PublishTable table{Table({survivor, birth_}, "valid", "status", "Town")};
  Edit(table.file, "valid," + Row(birth_), "suspended," + Row(birth_));
  table.again = true;
  Do(table);
  EXPECT_EQ(Status(survivor), "valid");
  EXPECT_EQ(std::ranges::count(Do(ListCases()).cases, "duplicate_ended", &ShownCase::reason), 1);
}

TEST_F(LifeWithSources, EachSourceOfAnotherOfficeBringsASurvivorBeforeItsClerk) {
  const Paper survivor = Add(Add(birth_).Again());
  Keep(survivor);
  Do(CorrectRecord{The(survivor), {"family_name=" + NewName(), "given_name=" + NewName()}});
  for (const char* const source : {"Police", "Court"}) {
    vault_->Do(PublishTable{Table({birth_}, "suspended", "status", source)}, kSouth);
    Do(DecideCase{OnlyCase("duplicate_ended").id, "dismiss"});
  }
}

TEST_F(LifeWithSources, AnUndoTellsAnotherOfficeAtTheEndOfAChainOfDuplicates) {
  const Paper middle = Add(Add(birth_).Again()), last = Add(birth_.Again());
  Keep(middle);
  Do(RevokeDuplicates{The(middle), Show(last).attestation_number});
  From("Police", birth_, "suspended");
  const uint64_t lifted = From("Police", birth_);
  vault_->Do(HandOverRecords{.to = kSouth, .records = {.words = {last.number()}}, .yes = true});
  Undo(lifted);
  office_ = kSouth;
  EXPECT_EQ(OnlyCase("duplicate_ended").record.value().number, last.number());
}

TEST_F(LifeWithSources, ATableThatRevokesADuplicateConcernsItsSurvivorOnlyForFraud) {
  Keep(Add(Add(birth_).Again()));
  From("Town", birth_, "revoked");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  Do(PublishTable{Table({birth_}, "revoked", "status", "Police")}, "fraud");
  OnlyCase("duplicate_ended");
}

TEST_F(LifeWithSources, TheRowOfAnErasedDuplicateStillReachesItsSurvivor) {
  Keep(Add(Add(birth_).Again()));
  Do(EraseRecords{The(birth_)});
  From("Police", birth_, "suspended");
  EXPECT_EQ(std::ranges::count(Do(ListCases()).cases, "duplicate_ended", &ShownCase::reason), 1);
}

TEST_F(LifeWithSources, AClerkDecidesAboutAnInheritedSuspensionThatHasEndedForTheDuplicate) {
  for (const bool by_undoing : {false, true}) {
    const Paper duplicate = Add({}), survivor = Add(duplicate.Again());
    const uint64_t wrong = From("Police", duplicate, "suspended");
    Do(RevokeDuplicates{The(duplicate), Show(survivor).attestation_number});
    if (by_undoing) Undo(wrong);
    if (!by_undoing) From("Police", duplicate);
    EXPECT_EQ(Status(survivor), "suspended");
    EXPECT_EQ(OnlyCase("duplicate_ended").evidence, "valid");
    Do(ReinstateRecord{The(survivor)});
    EXPECT_EQ(Status(survivor), "valid");
    EXPECT_TRUE(Do(ListCases()).cases.empty());
  }
}

TEST_F(LifeWithSources, UndoingASurvivorWarnsBeforehand) {
  const Paper survivor = Add(birth_).Again();
  const UndoPublication preview{.publication = From("Town", survivor), .check = true};
  Keep(survivor);
  std::string warnings;
  ASSERT_TRUE(vault_->command()
                  .Call(Principal::SystemUser(Channel::kTerminal).ForOffice(office_), preview,
                        {.warn = [&](const std::string& text) { warnings += text; }})
                  .ok());
  EXPECT_NE(warnings.find("will have no valid record"), std::string::npos);
}

TEST_F(LifeWithSources, OnlyAClerkBringsBackWhatAnotherSourceHasRevoked) {
  From("Police", Add(birth_), "revoked");
  PublishTable again{Table({birth_}, "valid", "status", "Town")};
  again.again = true;
  Do(again);
  EXPECT_EQ(Status(birth_), "revoked");
  Do(DecideCase{OnlyCase("revoked_by_other").id, "accept"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(LifeWithSources, ASourceWithdrawsItsSuspensionWhileTheRecordIsRevoked) {
  From("Police", Add(birth_), "suspended");
  const uint64_t wrong = From("Town", birth_, "revoked");
  From("Police", birth_);
  Undo(wrong);
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(LifeWithSources, AnUndoHoldsARecordWhoseCopyAnEarlierTableHasRevoked) {
  const Paper copy = Add(Add(birth_).Again());
  From("Town", copy, "revoked");
  Undo(Do(PublishTable{Table({birth_, copy}, "revoked", "status", "Town")}).publication.value());
  EXPECT_EQ(Status(birth_), "revoked");
}

TEST_F(LifeWithSources, AConflictWaitsUntilItsSourceTakesItBack) {
  CorrectByHand();
  From("Town", BornIn("Nan"));
  From("Town", BornIn("Loei"));
  Do(ReissueRecord{The(birth_)});
  From("Court", BornIn("Tak"));
  OnlyCase("conflict");
  From("Town", BornIn("Nan"));
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(LifeWithSources, AnUndoEndsTheConflictsOfItsTable) {
  CorrectByHand();
  const uint64_t wrong = From("Town", BornIn("Loei"), "suspended");
  OnlyCase("conflict");
  Undo(wrong);
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(LifeWithSources, AnUnchangedRowIsNoConflictWhenAnotherSourceHasFollowedACorrection) {
  for (const char* const source : {"Town", "Court"}) From(source, birth_);
  const Paper renumbered = birth_.Again();
  Do(CorrectRecord{The(birth_), {"registration_number=" + renumbered.number()}});
  From("Court", renumbered);
  EXPECT_EQ(Export(birth_, "valid", "status", "Town").unchanged, 1U);
}

TEST_F(LifeWithSources, AHeldRowStaysWithItsOfficeWhenTheOtherRecordIsHidden) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  vault_->Do(Form(birth_.Again()), kSouth);
  Do(RestrictRecord{{.words = {birth_.number()}, .type = "birth"}});
  AddRecord own = Form(birth_.Again());
  own.check = true;
  EXPECT_EQ(Do(own).grounds.value(), std::vector<std::string>{"fraud"});
  office_ = kSouth;
  EXPECT_FALSE(OnlyCase("repeats_ended").against);
}

TEST_F(LifeWithSources, FraudReachesAPassportThatATableLinks) {
  const Paper numbered = Add(birth_).With({{"personal_number", NewNumber()}});
  Add(numbered.With({{"family_name", NewName()}}).Passport());
  Do(SuspendRecord{The(birth_)}, "fraud");
  From("Town", numbered);
  OnlyCase("birth_was_fraud");
}

TEST_F(LifeWithSources, AnotherOfficesPassportOnARestrictedForgeryIsNoDuplicate) {
  const Paper born = Add(birth_.With({{"personal_number", NewNumber()}}));
  Do(RestrictRecord{{.words = {born.number()}, .type = "birth"}});
  Do(RevokeRecords{The(born)}, "fraud");
  vault_->Do(Form(born.Passport()), kSouth);
  EXPECT_FALSE(OnlyCase("birth_was_fraud").can_accept);
}

}  // namespace
}  // namespace symbolon::app::walk
