#pragma once
// What becomes of an agency's certificate authority that a decision replaces (docs/operating/authorities.md). No rule for
// entries depends on it.

#include <cstdint>

#include "ledger/members/registry.h"

namespace symbolon::ledger {

// Connections still accept a replaced CA for this many days after the decision's entry.
inline constexpr uint64_t kFormerAuthorityDays = 30;

// Whether a decision that gives the agency these terms, with a new authority, takes the old one for stolen.
inline bool WithdrawsFormerAuthority(const Agency& next) {
  return next.standing == Standing::kSuspended;
}

}  // namespace symbolon::ledger
