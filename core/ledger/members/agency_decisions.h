#pragma once
// What a decision makes of an agency. For the .cc files of this folder.

#include "ledger/entries/governance.h"
#include "ledger/members/registry.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

// The agency whose keys the action changes; empty for other actions.
std::string_view AgencyOfKeys(const Action& action);
// Whether the agency only replaces keys that nobody else depends on, or says how it answers look-ups, and may do so without the other
// stewards.
bool IsOwnRenewal(const Registry& registry, const Action& action);

Verdict JudgeAgency(const Registry& registry, const ChangeAgency& change);
Verdict JudgeAgency(const Registry& registry, const RemoveAgency& remove);
Verdict JudgeAgency(const Registry& registry, const ChangeLookup& change);

// The decision stands in the entry with this index: keys end with it, and new ones begin after it.
void Apply(const ChangeAgency& change, uint64_t entry_index, Registry& registry);
void Apply(const RemoveAgency& remove, uint64_t entry_index, Registry& registry);
void Apply(const ChangeLookup& change, uint64_t entry_index, Registry& registry);

}  // namespace symbolon::ledger
