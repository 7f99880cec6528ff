#pragma once
// Classifies the errors with which a node refuses a call. api::Client attaches the class to each error as a reason code
// (base/error_reason.h).

#include <absl/status/status.h>

#include <string_view>

#include "ledger/state/verdict.h"

namespace symbolon::api {

// Fixed phrases in a node's error messages, by which clients recognise the kind of refusal.
inline constexpr std::string_view kUnknownClient = "is not registered in the ledger (key digest";
inline constexpr std::string_view kUnknownCall = "this node offers no such method";
inline constexpr std::string_view kNoHeadYet = "no head is final yet: ask again";

// Returns a node's error with the reason code that matches a fixed phrase in its message. The phrases are defined above
// and in api/backend.h.
absl::Status WithRefusalReason(const absl::Status& received);

// Whether the ledger's rules rejected the transaction, as opposed to one node refusing the call.
bool IsRejected(const absl::Status& status);
bool IsRejectedAs(const absl::Status& status, ledger::Verdict verdict);
// Whether the call failed because the node is a mirror, a read-only replica.
bool IsMirror(const absl::Status& status);
// Whether the node does not know the client. Another node may already have the client list that admits it.
bool IsUnknownClient(const absl::Status& status);
// Whether the node has answered that no majority has signed a head yet, as in a network that has just begun.
bool HasNoHeadYet(const absl::Status& status);

}  // namespace symbolon::api
