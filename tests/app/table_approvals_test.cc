// An approval of a table covers any part of what it has approved, and nothing else.

#include "office/publish/table_intent.h"
#include "office/vault/approvals/table_approval.h"
#include "tests/app/small_office.h"
#include "tests/identity/records.h"

namespace symbolon::app::walk {
namespace {

class TableApprovals : public SmallOffice {};

TEST_F(TableApprovals, OneOutlastsAChangeThatIsNoLongerNeeded) {
  UseNewVault();
  const Papers rows = {Paper(), Paper(), Paper(), Paper()};
  Publish(rows, "vvv");
  const Papers moved = {rows[0].With({{"nationality", "LAO"}}), rows[1], rows[2], rows[3]};
  const PublishTable list{Rows(moved, "vrss", {.correct = true})};
  DemandApproval("revoke");
  EXPECT_EQ(ReasonOf(AsClerk("ana", list).status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  Do(CorrectRecord{The(rows[0]), {"nationality=LAO"}});
  EXPECT_EQ(OnlyRequest().approver, "ben");

  EXPECT_EQ(AsClerk("ana", list).status(), absl::OkStatus());
  EXPECT_EQ(Statuses(rows), "vrss");
  EXPECT_TRUE(Do(ListRequests()).requests.empty());
}

TEST_F(TableApprovals, OneIsNotHeldUpByARowInDoubtThatItDoesNotShow) {
  UseNewVault();
  const Papers rows = {Paper(), Paper()};
  Publish({rows[0]});
  const PublishTable list{Rows({rows[0], rows[1].With({{"sex", "?!"}})}, "rr", {.skip_bad = true})};
  DemandApproval("revoke");
  EXPECT_EQ(ReasonOf(AsClerk("ana", list).status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  Add(rows[1]);

  EXPECT_EQ(AsClerk("ana", list).status(), absl::OkStatus());
  EXPECT_EQ(Statuses(rows), "rv");
  OnlyCase("ended_in_other_register");
}

TEST_F(TableApprovals, OneIsNotHeldUpByAFurtherCauseForASuspendedRecord) {
  UseNewVault();
  const Papers rows = {Paper(), Paper()};
  Publish(rows, "sv");
  const PublishTable list{Rows(rows, "sr")};
  DemandApproval("revoke");
  EXPECT_EQ(ReasonOf(AsClerk("ana", list).status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  Edit(list.mapping, "draft = 'leave_out'", "blocked = 'suspended'");  // This makes it another source.

  EXPECT_EQ(AsClerk("ana", list).status(), absl::OkStatus());
  EXPECT_EQ(Statuses(rows), "sr");
}

// Returns the intent of a table that corrects one record, and adds another one.
office::Intent Correcting(const std::string& place, const std::string& personal_number,
                          const std::string& newborn = "Ada", uint8_t file = 1) {
  const auto birth = [](const std::string& at, const std::string& number) {
    return identity::RecordWith("birth", {{"birth_place", at}, {"personal_number", number}});
  };
  office::TableIntent table;
  table.AddCorrection(RecordId(1), {"1", birth("Trta", "77")}, birth(place, personal_number));
  table.AddNew(identity::RecordWith("birth", {{"given_name", newborn}}), "2");
  return table.Finish({file}, 0, 100);
}

TEST(PartOfTable, HasOnlyValuesThatTheApproverHasSeen) {
  const office::Intent approved = Correcting("Trat", "78");
  EXPECT_TRUE(IsPartOfTable(Correcting("Trat", "77"), approved));
  EXPECT_FALSE(IsPartOfTable(approved, Correcting("Trat", "77")));
  EXPECT_FALSE(IsPartOfTable(Correcting("Nan", "77"), approved));
  EXPECT_FALSE(IsPartOfTable(Correcting("Trat", "77", "Eve"), approved));
  EXPECT_FALSE(IsPartOfTable(Correcting("Trat", "77", "Ada", 2), approved));
}

TEST(PartOfTable, ChangesNoStatusInAnotherWay) {
  const auto with = [](const std::string& statuses, uint64_t suspended = 0) {
    office::Intent intent = Correcting("Trat", "77");
    intent.content += statuses;
    intent.counts[office::Act::kSuspend] = suspended;
    return intent;
  };
  const office::Intent approved = with("revoke 3-5 9reinstate 6");
  EXPECT_TRUE(IsPartOfTable(with("revoke 4 9"), approved));
  EXPECT_FALSE(IsPartOfTable(with("revoke 6"), approved));
  EXPECT_FALSE(IsPartOfTable(with("reinstate 4"), approved));
  EXPECT_FALSE(IsPartOfTable(with("4"), approved)) << "this record returns";
  EXPECT_FALSE(IsPartOfTable(with(""), with("", 1))) << "the new row was approved as suspended";
}

}  // namespace
}  // namespace symbolon::app::walk
