// While no node answers, an office accepts every revocation, and calls none of them done.

#include "client/nodes/patience.h"
#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

class Outage : public SmallOffice {
 protected:
  // Each call has a new application, so only what the vault has stored outlasts it.
  template <typename Operation>
  std::string Failure(const Operation& request, bool is_server = false) {
    Application application({.profile_file = vault_->profile(), .is_server = is_server, .retry_for_ms = 0});
    const absl::Status status = application.Call(Principal::SystemUser(Channel::kTerminal), request).status();
    EXPECT_TRUE(IsAway(status)) << status;
    return std::string(status.message());
  }

  void CheckAcceptsAllRevocations() {
    const Papers rows = {Paper(), Paper(), Paper(), Paper(), Paper()};
    Publish(rows);
    Do(SuspendRecord{The(rows[4])});
    vault_->Shell("symbolon network down net");
    const auto is_stored = testing::StartsWith("a change of status is stored, but not yet in effect");
    EXPECT_THAT(Failure(RevokeRecords{The(rows[0])}), is_stored);
    EXPECT_THAT(Failure(RevokeRecords{The(rows[0])}), is_stored);
    EXPECT_THAT(Failure(RevokeRecords{The(rows[1])}, /*is_server=*/true), is_stored);
    EXPECT_THAT(Failure(SuspendRecord{The(rows[2])}), is_stored);
    EXPECT_THAT(Failure(SuspendRecord{The(rows[1])}), HasSubstr("Repeat this one"));
    for (const bool is_server : {false, true})
      EXPECT_THAT(Failure(ReinstateRecord{The(rows[4])}, is_server), testing::Not(is_stored));
    vault_->Shell("symbolon network up net");
    vault_->UseProfile(vault_->profile());
    Add(Paper());
    EXPECT_EQ(Statuses(rows), "rrsvs");
  }
};

TEST_F(Outage, StopsNoRevocationInAnyOffice) {
  SharedVault network(SharedVault::kWithoutStaff);
  vault_ = &network;
  CheckAcceptsAllRevocations();
  network.UseProfile(network.AddOutpost());
  CheckAcceptsAllRevocations();
}

}  // namespace
}  // namespace symbolon::app::walk
