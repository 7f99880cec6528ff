// A decision applies only to the state on which it was made (docs/specification/office.md#revisions).

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class Revisions : public SmallOffice {
 protected:
  // Names the record as a page does that is opened now.
  ChangeRequest AsSeen(const Paper& paper) {
    const ShowRecord::Reply shown = Show(paper);
    ChangeRequest request{{.attestation = {shown.attestation_number.value()}}, true};
    request.revision = shown.state.revision;
    return request;
  }
};

TEST_F(Revisions, AnOpenPageLiftsNoNewerSuspension) {
  Do(SuspendRecord{The(Add(birth_))}, "lost");
  const ChangeRequest page = AsSeen(birth_);
  Do(ReinstateRecord{The(birth_)}, "lost");
  Do(SuspendRecord{The(birth_)}, "lost");
  EXPECT_EQ(Outcome(ReinstateRecord{page}, "lost"), "record_changed");
  EXPECT_EQ(Status(birth_), "suspended");
  EXPECT_EQ(Outcome(ReinstateRecord{AsSeen(birth_)}, "lost"), "done");
}

TEST_F(Revisions, AnOpenPageSuspendsTheNewestVersionButEndsNone) {
  const ChangeRequest page = AsSeen(Add(birth_));
  Export(birth_.With({{"birth_place", "Nan"}}));
  EXPECT_EQ(Outcome(RevokeRecords{page}), "record_changed");
  EXPECT_EQ(Outcome(EraseRecords{page}), "record_changed");
  EXPECT_EQ(Outcome(SuspendRecord{page}, "fraud"), "done");
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(Revisions, ARetryGetsTheOutcomeOfTheApprovalThatItsFirstCallHasAskedFor) {
  UseNewVault();
  Do(SuspendRecord{The(Add(birth_))}, "lost");
  DemandApproval("reinstate");
  ChangeRequest record{{.attestation = {AttestationOf(birth_)}}, true};
  record.repeatable = true;
  const auto call = [&](const std::string& key) {
    const Principal ana = Principal::Person(vault_->Member("ana"), Channel::kTerminal);
    return vault_->command().Call(ana, ReinstateRecord{record}, {.keyed_call = office::KeyedCall{key}});
  };
  for (int attempt = 0; attempt < 2; ++attempt)
    EXPECT_EQ(ReasonOf(call("first").status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{OnlyRequest().request, true}).ok());
  Do(SuspendRecord{The(birth_)}, "fraud");
  EXPECT_EQ(call("first").value().repeated, true);
  EXPECT_EQ(ReasonOf(call("second").status()), "approval_needed");
  ASSERT_TRUE(AsClerk("ben", RejectRequest{OnlyRequest().request}).ok());
  EXPECT_EQ(ReasonOf(call("second").status()), "no_such_request");
  EXPECT_EQ(Status(birth_), "suspended");
}

TEST_F(Revisions, AnOldCopyOfTheVaultLiftsNothingAndDoctorNamesIt) {
  UseNewVault();
  Do(SuspendRecord{The(Add(birth_))}, "lost");
  const auto copy = [&](const char* from, const char* to) {
    vault_->UseProfile(vault_->profile());
    std::filesystem::copy_file(Folder() / from, Folder() / to,
                               std::filesystem::copy_options::overwrite_existing);
  };
  const auto is_left_behind = [&] {
    const auto faults = Do(RunCheckup{.reads_whole_vault = true}).faults;
    return std::ranges::count(faults, "lost_attestations", &RunCheckup::Finding::reason) > 0;
  };
  copy("records.vault", "old");
  Do(ReinstateRecord{The(birth_)}, "lost");
  Do(SuspendRecord{The(birth_)}, "fraud");
  EXPECT_FALSE(is_left_behind());
  copy("old", "records.vault");
  EXPECT_EQ(Outcome(ReinstateRecord{The(birth_)}, "lost"), "lost_attestations");
  EXPECT_EQ(Outcome(SetStatuses{{AttestationOf(birth_)}, "valid"}), "lost_attestations");
  EXPECT_TRUE(is_left_behind());
}

}  // namespace
}  // namespace symbolon::app::walk
