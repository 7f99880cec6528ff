#pragma once
// These pure rules say who may act in an office, and when a second clerk must approve. The class Approvals
// (office/vault/approvals/approvals.h) stores the state that they need.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "office/model/act.h"
#include "office/model/approval.h"

namespace symbolon::office {

struct ApprovalState {
  ApprovalRules rules{};
  std::map<Act, uint64_t> counted{};  // how many records each act has touched in the last 24 hours
  bool is_approved = false;           // a second clerk has approved exactly this intent of this actor
};

struct Authorization {
  enum Kind : uint8_t { kExempt, kWithinRules, kApproved, kMustAsk };
  Kind kind = kExempt;
  std::string broken_rule{};  // with kMustAsk, a sentence that names the rule
};

// Refuses an auditor with FailedPrecondition (`auditor_only_reads`), and allows everybody else.
absl::Status CheckMayChange(const Actor& actor);
// Returns Unauthenticated with the reason `login_needed`.
absl::Status LogInNeeded(const std::string& why);

// Decides whether the intended change needs a second clerk's approval. Connectors and exempt services never need
// approval. Only clerks and services can request approval; anybody else who needs it gets the error LogInNeeded.
absl::StatusOr<Authorization> Authorize(const Intent& intent, const Actor& actor, const ApprovalState& state);

}  // namespace symbolon::office
