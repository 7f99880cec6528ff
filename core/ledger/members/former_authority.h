#pragma once
// Says how long an agency's old CA is trusted after a membership decision has replaced it
// (docs/operating/authorities.md). The validation of ledger entries does not depend on this.

#include <cstdint>

#include "ledger/members/registry.h"

namespace symbolon::ledger {

// Connections still accept a replaced CA for this many days after the decision's entry.
inline constexpr uint64_t kFormerAuthorityDays = 30;

// Whether a decision that replaces the CA treats the old CA's key as stolen. `next` is the agency after the decision.
inline bool WithdrawsFormerAuthority(const Agency& next) {
  return next.standing == Standing::kSuspended;
}

}  // namespace symbolon::ledger
