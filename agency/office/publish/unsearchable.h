#pragma once
// Ways of looking people up that a table makes impossible, because none of its rows has an attribute that they need. A record
// cannot gain it later, except by a correction.

#include <string>
#include <string_view>
#include <vector>

#include "identity/record.h"
#include "ledger/proofs/trust.h"

namespace symbolon::office {

struct Unsearchable {
  std::string_view by;               // the look-up profile
  std::vector<std::string> missing;  // attributes. birth_date also if no date is complete.
  bool has_key = false;              // the agency offers this look-up already

  std::string Sentence() const;
};

// Adds to `seen` what it still lacks of the row. It begins as an empty record of the same type.
void NoteAttributes(const identity::Record& row, identity::Record& seen);

// None if it is no member.
ledger::LookupRules LookupRulesOf(const ledger::Trust& trust, const std::string& agency);

// Of the profiles that the agency has keys for. If it has none for this type yet, of those that are on by default.
std::vector<Unsearchable> FindUnsearchable(const identity::Record& seen, const ledger::LookupRules& rules);

}  // namespace symbolon::office
