#pragma once
// Finds the kinds of look-up that cannot find a table's records, because all rows lack an attribute that the look-up
// searches by. Only a correction can add the attribute to a record later.

#include <string>
#include <vector>

#include "identity/record.h"
#include "ledger/proofs/trust.h"
#include "office/model/table_outcome.h"

namespace symbolon::office {

// Copies into `seen` each attribute of the row that `seen` still lacks. Start with an empty record of the same type.
void NoteAttributes(const identity::Record& row, identity::Record& seen);

// Returns the agency's rules for look-ups, which are empty if the agency is not a member of the network.
ledger::LookupRules LookupRulesOf(const ledger::Trust& trust, const std::string& agency);

// Returns the look-up profiles (sets of attributes to search by) that need an attribute which `seen` lacks. It checks
// the profiles for which the agency has keys, or the default profiles if the agency has no key for this record type
// yet.
std::vector<Unsearchable> FindUnsearchable(const identity::Record& seen, const ledger::LookupRules& rules);

}  // namespace symbolon::office
