// Cases that wait for a clerk, and their answers.

#include "tests/app/at_desk.h"
#include "tests/app/life.h"

namespace symbolon::app::walk {
namespace {

TEST_F(Life, ACancellationInAnotherOfficesTableReachesTheOwner) {
  const Paper passport = Add(birth_.Passport());
  office_ = kSouth;
  EXPECT_EQ(Export(passport, "revoked").refused, 1U);
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  office_ = kNorth;
  EXPECT_EQ(OnlyCase("ended_in_other_register").origin, "South");
}

TEST_F(Life, AMistakenRevocationIsMendedWithoutATable) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  EXPECT_EQ(ReasonOf(Try(ReissueRecord{The(birth_)}).status()), "revoked");
  Do(ReissueRecord{The(birth_), "valid"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Life, HeldRowsAreDecidedOneByOneAndTheLogHasTheOverride) {
  const Paper erased = Add({}), again = Add(birth_).Again();
  const AttestationNumber fraud = Do(RevokeRecords{The(birth_)}, "fraud").attestation_number.value();
  Do(EraseRecords{The(erased)});
  EXPECT_EQ(Do(PublishTable{Table({erased, again, {}})}).attested, 1U);
  const std::vector<ShownCase> cases = Do(ListCases()).cases;
  ASSERT_EQ(cases.size(), 2U);
  EXPECT_EQ(cases[1].against.value().attestation_number, fraud);
  Do(DecideCase{cases[1].id, "accept"});
  EXPECT_EQ(Status(again), "valid");
  OnlyCase("erased_number");
  EXPECT_EQ(vault_->Do(ShowLog{.id = Show(again).id, .act = "override"}).lines.at(0).line.detail,
            fmt::format("repeats_ended (attestation {}: fraud)", fraud));
}

TEST_F(Life, NeitherACaseNorTheLogShowsAnotherOfficesGround) {
  const Paper again = Add(birth_).Again();
  const AttestationNumber fraud = Do(RevokeRecords{The(birth_)}, "fraud").attestation_number.value();
  const std::string visible = fmt::format("repeats_ended (attestation {})", fraud);
  office_ = kSouth;
  Do(PublishTable{Table({again})});
  const ShownCase held = OnlyCase("repeats_ended");
  EXPECT_EQ(held.evidence, visible);
  EXPECT_EQ(held.explanation.find("fraud"), std::string::npos);
  Do(DecideCase{held.id, "accept"});
  EXPECT_EQ(Do(ShowLog{.id = Show(again).id, .act = "override"}).lines.at(0).line.detail, visible);
}

std::string AnswersOf(const ShownCase& one) {
  std::string text;
  for (const CaseAnswer& answer : one.answers)
    text += fmt::format("{}={}{} ", answer.word, answer.same_as, answer.needs_survivor ? "+survivor" : "");
  return text;
}

TEST_F(Life, AHeldRowIsPublishedOrKeptRefusedAndTakesNoOtherKindsAnswer) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  const Paper honest = birth_.Again(), forged = birth_.Again();
  Export(forged);
  const ShownCase held = OnlyCase("repeats_ended");
  EXPECT_EQ(AnswersOf(held), "publish=accept keep-refused=dismiss ");
  for (const char* const word : {"take-row", "keep-valid", "one-person"}) {
    const absl::Status refused = Try(DecideCase{held.id, word}).status();
    EXPECT_TRUE(absl::IsInvalidArgument(refused));
    EXPECT_TRUE(std::string(refused.message()).ends_with("publish or keep-refused")) << refused;
  }
  EXPECT_TRUE(absl::IsInvalidArgument(Try(DecideCase{held.id, "perhaps"}).status()));
  EXPECT_FALSE(Do(DecideCase{held.id, "keep-refused"}).attestation_number);
  EXPECT_EQ(ReasonOf(Try(DecideCase{held.id, "publish"}).status()), "waits_no_more");
  Export(honest);
  Do(DecideCase{OnlyCase("repeats_ended").id, "publish"});
  EXPECT_EQ(Status(honest), "valid");
}

TEST_F(Life, AConflictKeepsTheRecordOrTakesTheRow) {
  Export(birth_.With({{"birth_place", "Nan"}}));
  Do(CorrectRecord{The(birth_), {"birth_place=Tak"}});
  Export(birth_.With({{"birth_place", "Loei"}}));
  EXPECT_EQ(AnswersOf(OnlyCase("conflict")), "take-row=accept keep-record=dismiss ");
  Do(DecideCase{OnlyCase("conflict").id, "keep-record"});
  EXPECT_EQ(Value(birth_, "birth_place"), "Tak");
  Export(birth_.With({{"birth_place", "Trat"}}));
  Do(DecideCase{OnlyCase("conflict").id, "take-row"});
  EXPECT_EQ(Value(birth_, "birth_place"), "Trat");
}

TEST_F(Life, OnlyTheAnswerOnePersonHasASurvivor) {
  const Paper again = Add(Add(birth_).Again());
  const ShownCase pair = OnlyCase("duplicate");
  const auto kept = Show(birth_).attestation_number;
  EXPECT_EQ(AnswersOf(pair), "one-person=accept+survivor two-people=dismiss ");
  EXPECT_FALSE(Try(DecideCase{pair.id, "one-person"}).ok());
  EXPECT_FALSE(Try(DecideCase{pair.id, "two-people", kept}).ok());
  Do(DecideCase{pair.id, "one-person", kept});
  EXPECT_EQ(Status(again), "revoked");
}

TEST_F(Life, ACaseAboutAValidRecordOnlyKeepsItValid) {
  const Paper passport = Add(birth_.Passport().With({{"birth_registration_number", Add(birth_).number()}}));
  Do(RevokeRecords{The(birth_)}, "fraud");
  const ShownCase one = OnlyCase("birth_was_fraud");
  EXPECT_EQ(AnswersOf(one), "keep-valid=dismiss ");
  EXPECT_FALSE(Try(DecideCase{one.id, "keep-refused"}).ok());
  Do(DecideCase{one.id, "keep-valid"});
  EXPECT_EQ(Status(passport), "valid");
}

TEST_F(Life, ANumberThatEndsInTheYearIsNobodyElses) {
  TableRequest table = Table({birth_.With({{"registration_number", "1"}}),
                              birth_.With({{"registration_number", "12024"}, {"family_name", "Unlike"}})});
  table.batch_size = 1;
  EXPECT_TRUE(Do(CheckTable{table}).refusals.empty());
  EXPECT_EQ(Do(PublishTable{table}).attested, 2U);
}

TEST(CaseAnswers, WaitForAnApprovalAndAreShownInTheClerksWords) {
  SharedVault& vault = SharedVault::Common();
  const Entry entry = vault.Publish({});
  vault.Do(SuspendRecord{{{.attestation = {entry.attestation}}, true}});
  vault.Do(PublishRecords{{{"birth", entry.Twin().Values()}}, 100}, kNorth);
  uint64_t id = 0;
  for (const ShownCase& one : vault.Do(ListCases(), kNorth).cases) id = one.row ? one.id : id;
  vault.Do(SetApprovalRule{"publish", 0});
  EXPECT_EQ(ReasonOf(AtDesk("asker", DecideCase{id, "publish"}).status()), "approval_needed");
  const uint64_t request = AtDesk("clerk-N", ListRequests{}).value().requests.back().request;
  EXPECT_NE(ReplyJson(AtDesk("clerk-N", ShowRequest{request}).value()).dump().find(R"("answer":"publish")"),
            std::string::npos);
  EXPECT_TRUE(AtDesk("clerk-N", ApproveRequest{request, true}).ok());
  EXPECT_TRUE(AtDesk("asker", FinishRequest{request}).ok());
  vault.Do(SetApprovalRule{.act = "publish", .off = true});
  EXPECT_EQ(ReasonOf(AtDesk("asker", ShowCase{id}).status()), "waits_no_more");
}

// Gives North a held form that repeats the step's record, and returns its case.
uint64_t HoldTwin(Step& step) {
  return step.Once([&] {
    step.vault.Do(SuspendRecord{{step.Selector(), true}});
    step.vault.Do(PublishRecords{{{"birth", step.record().Twin().Values()}}, 100}, kNorth);
    uint64_t last = 0;
    for (const ShownCase& one : step.vault.Do(ListCases(), kNorth).cases) last = one.row ? one.id : last;
    return last;
  });
}

WALK(ListCases, kDecideCases, Reach::kAll) {
  const auto* const reply = step.Call({HoldTwin(step) - 1});
  if (!reply) return;
  EXPECT_EQ(!reply->cases.empty() && reply->cases[0].row,
            step.owns() && step.caller.principal.actor().name != "chief");
}

WALK(CheckRecords, kAdminister, Reach::kWholeVault, kOwnVault) {
  if (step.Call({})) step.Expect({{"resumed", false}});
}

WALK(ShowCase, kDecideCases, Reach::kAll) {
  const uint64_t id = HoldTwin(step);
  step.RefusedIf(!step.owns() || step.caller.principal.actor().name == "chief", "waits_no_more");
  if (step.Call({id})) step.Expect({{"id", id}});
}

WALK(DecideCase, kDecideCases, Reach::kAll, kUsesUp) {
  const uint64_t id = HoldTwin(step);
  step.RefusedIf(!step.owns() || step.caller.principal.actor().name == "chief", "waits_no_more");
  if (step.Call({id, "accept"})) step.Expect({{"id", id}});
}

}  // namespace
}  // namespace symbolon::app::walk
