#pragma once
// The requests for approval that can still be carried out, and how far each has come.

#include <absl/status/statusor.h>

#include <cstddef>
#include <cstdint>
#include <vector>

#include "app/core/record_state.h"
#include "office/model/approval.h"
#include "office/model/case.h"

namespace symbolon::app {

// Lists the requests of the caller's jurisdiction, the oldest first. A request that can no longer be finished lapses
// instead, for example if it answers a case that is closed. The vault must be in no transaction.
absl::StatusOr<std::vector<office::ApprovalRequest>> WaitingRequests(office::Vault& vault,
                                                                     size_t most = SIZE_MAX);
// Ends the requests that can no longer be finished, as WaitingRequests does, but in every jurisdiction.
absl::Status EndRequestsOfAllOffices(office::Vault& vault);
// Fails with `record_changed` if WaitingRequests ends this request.
absl::Status CheckCanBeFinished(office::Vault& vault, uint64_t request);

OpenRequest OpenRequestOf(const office::ApprovalRequest& request, const office::Actor& caller);

// Returns those of the `waiting` requests that would settle the case.
std::vector<OpenRequest> RequestsThatSettle(const office::Case& one,
                                            const std::vector<office::ApprovalRequest>& waiting,
                                            const office::Actor& caller);

}  // namespace symbolon::app
