// Cases that wait for a clerk, and their answers.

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

TEST_F(Life, ANumberThatEndsInTheYearIsNobodyElses) {
  TableRequest table = Table({birth_.With({{"registration_number", "1"}}),
                              birth_.With({{"registration_number", "12024"}, {"family_name", "Unlike"}})});
  table.batch_size = 1;
  EXPECT_TRUE(Do(CheckTable{table}).refusals.empty());
  EXPECT_EQ(Do(PublishTable{table}).attested, 2U);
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
