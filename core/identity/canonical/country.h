#pragma once
// Canonical form of `country` (docs/specification/records.md section 2.6): three letters of ISO 3166-1 or of Doc 9303-3
// section 5.

#include "identity/canonical/text.h"

namespace symbolon::identity {

// Accepts alpha-3 and alpha-2 codes, the German D, old codes with one successor, and the codes QU and QS of
// the EUDI. `former_allowed` also accepts countries that no longer exist (ISO 3166-3: SUN, YUG). Refuses
// anything else with kBadCountry.
Canonical<Bytes> CanonicalCountry(ByteView value, bool former_allowed = false);

}  // namespace symbolon::identity
