#pragma once
// What an error says besides its code and message.

#include <absl/status/status.h>

#include <string>

#include "serve/internal/messages.h"

namespace symbolon::serve::internal {

// Attaches the problems in `details` to the error.
absl::Status WithProblems(absl::Status error, const pb::Error& details);
// Adds to `out` what WithProblems has attached.
void AddProblems(const absl::Status& error, pb::Error& out);

// Returns the google.rpc.Status for the trailer grpc-status-details-bin, with an ErrorInfo, and a BadRequest if there are
// problems. Clients compare its message with that of the call.
std::string RpcStatusOf(const absl::Status& error, const std::string& message);

}  // namespace symbolon::serve::internal
