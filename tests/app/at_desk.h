// What named clerks do at the desk of the common vault.
#pragma once

#include <gtest/gtest.h>

#include "base/error_reason.h"
#include "tests/app/shared_vault.h"

namespace symbolon::app::walk {

template <typename Operation>
auto AtDesk(const std::string& name, const Operation& request, const CallOptions& options = {}) {
  SharedVault& vault = SharedVault::Common();
  return vault.server().Call(Principal::Person(vault.Member(name), Channel::kDesk), request, options);
}

// Two clerks of North carry out the request, while `act` needs an approval.
template <typename Operation>
void AskApproveAndFinish(const std::string& act, const Operation& request) {
  SCOPED_TRACE(act);
  SharedVault& vault = SharedVault::Common();
  vault.Do(SetApprovalRule{act, 0});
  const absl::Status asked = AtDesk("asker", request).status();
  ASSERT_EQ(ReasonOf(asked), "approval_needed") << asked;
  const uint64_t number = AtDesk("clerk-N", ListRequests{}).value().requests.back().request;
  if (!AtDesk("clerk-N", ApproveRequest{number, true}).value().carried_out) {
    EXPECT_EQ(AtDesk("asker", FinishRequest{number}).status(), absl::OkStatus());
  }
  vault.Do(SetApprovalRule{.act = act, .off = true});
}

}  // namespace symbolon::app::walk
