#pragma once
// The kinds of FAILED_PRECONDITION with which a node refuses. Errors of a Client have them as reasons (base/error_reason.h).

#include <absl/status/status.h>

#include "ledger/state/verdict.h"

namespace symbolon::api {

// A node's error as it came over the wire, with the reason that its mark (api/backend.h) stands for.
absl::Status WithRefusalReason(const absl::Status& received);

// Whether it is the ledger's verdict, and not only a refusal of the node.
bool IsRejected(const absl::Status& status);
bool IsRejectedAs(const absl::Status& status, ledger::Verdict verdict);
// Whether the node is a mirror, which takes nothing new.
bool IsMirror(const absl::Status& status);

}  // namespace symbolon::api
