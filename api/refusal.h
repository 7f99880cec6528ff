#pragma once
// The kinds of refusal by a node. Errors of a Client have them as reasons (base/error_reason.h).

#include <absl/status/status.h>

#include <string_view>

#include "ledger/state/verdict.h"

namespace symbolon::api {

inline constexpr std::string_view kUnknownClient = "is not registered in the ledger (key digest";
inline constexpr std::string_view kUnknownCall = "this node offers no such method";

// Returns a node's error as it came over the wire, with the reason that its mark (api/backend.h) stands for.
absl::Status WithRefusalReason(const absl::Status& received);

// Whether it is the ledger's verdict, and not only a refusal of the node.
bool IsRejected(const absl::Status& status);
bool IsRejectedAs(const absl::Status& status, ledger::Verdict verdict);
// Whether the node is a mirror, which takes nothing new.
bool IsMirror(const absl::Status& status);
// Whether the node has never heard of the client. Another may have the list that names it.
bool IsUnknownClient(const absl::Status& status);
// Whether the node's version is too old to know the method.
bool IsUnknownCall(const absl::Status& status);

}  // namespace symbolon::api
