#pragma once
// An agency may declare that it issues only visas, so that posts do not ask it about passports. The declaration is a look-up
// quota of zero with a reserved purpose: every release stores such a row, and it permits nothing.

#include <algorithm>

#include "ledger/members/lookup_rules.h"

namespace symbolon::visas {

inline constexpr char kVisasOnlyPurpose[] = "issues_only_visas";

inline bool IssuesOnlyVisas(const ledger::LookupRules& rules) {
  return std::ranges::count(rules.budgets, kVisasOnlyPurpose, &ledger::LookupBudget::purpose) > 0;
}

}  // namespace symbolon::visas
