#pragma once
// An eVisa belongs to one passport. Offices keep it as a record of the type "visa", whose terms are attributes. The ledger
// attests it as a travel document, so nodes need no new rule. All functions are pure.

#include <optional>
#include <string>
#include <string_view>

#include "identity/canonical/reject.h"
#include "identity/record.h"

namespace symbolon::identity {

// Returns the state for which an agency's visas count, such as "THA" for THA-MFA. It is empty for an organisation.
std::string StateOfAgency(std::string_view agency);

// Returns what is wrong with this term of an eVisa, if anything is. The slot must have a canonical value.
std::optional<RejectCode> FaultOfVisaTerm(const Record& visa, const Slot& slot);

// Returns how often an eVisa's holder may enter. As in ICAO's seals, 0 means any number.
int EntriesOf(const Record& visa);

// Returns the travel document that the ledger attests for a valid eVisa: it has a visa's machine-readable zone, and the terms
// in `optional_data` (docs/specification/records.md).
Record AsTravelDocument(const Record& visa, std::string_view state);

}  // namespace symbolon::identity
