#pragma once
// Rules for electronic visas (eVisas), each of which belongs to one passport. Offices store an eVisa as a record of the
// type "visa", with its terms, such as the length of stay, as attributes. On the ledger it is a travel document, so
// nodes need no new validation rule. All functions are pure.

#include <optional>
#include <string>
#include <string_view>

#include "identity/canonical/reject.h"
#include "identity/record.h"

namespace symbolon::identity {

// Returns the state for which an agency issues visas, such as "THA" for THA-MFA, or an empty string for an
// organisation.
std::string StateOfAgency(std::string_view agency);

// Validates one of the eVisa's terms, the attribute `slot`, whose value must be in canonical form. Returns the error,
// or nullopt if the term is valid.
std::optional<RejectCode> FaultOfVisaTerm(const Record& visa, const Slot& slot);

// Returns how often an eVisa's holder may enter. As in ICAO's seals, 0 means any number.
int EntriesOf(const Record& visa);

// Returns the travel document that the ledger attests for a valid eVisa: it has a visa's machine-readable zone, and the
// terms in `optional_data` (docs/specification/records.md).
Record AsTravelDocument(const Record& visa, std::string_view state);

}  // namespace symbolon::identity
