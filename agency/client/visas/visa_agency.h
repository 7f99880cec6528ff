#pragma once
// An agency may declare that it issues only visas, so that verifiers do not ask it about passports. The declaration is
// encoded as a look-up quota of zero with a reserved purpose, because every release can store that quota, and it grants
// no access.

#include <algorithm>

#include "ledger/members/lookup_rules.h"

namespace symbolon::visas {

inline constexpr char kVisasOnlyPurpose[] = "issues_only_visas";

inline bool IssuesOnlyVisas(const ledger::LookupRules& rules) {
  return std::ranges::count(rules.budgets, kVisasOnlyPurpose, &ledger::LookupBudget::purpose) > 0;
}

}  // namespace symbolon::visas
