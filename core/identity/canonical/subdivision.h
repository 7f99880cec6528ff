#pragma once
// Canonical form of a subdivision code (docs/specification/records.md section 2.6): ISO 3166-2, "TH-10".

#include "identity/canonical/text.h"

namespace symbolon::identity {

// Accepts two letters of a country in ISO 3166-1, a hyphen, and one to three of A-Z and 0-9. Refuses anything
// else with kBadSubdivision. The registry must know whether the country has such a subdivision, and on which
// level: the codes change every year.
Canonical<Bytes> CanonicalSubdivision(ByteView value);

}  // namespace symbolon::identity
