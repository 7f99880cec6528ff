#pragma once
// Canonical form of a sex slot (docs/specification/records.md section 2.6): M, F, or X for unspecified.

#include "identity/canonical/text.h"

namespace symbolon::identity {

// Accepts the letters of an MRZ, the digits of ISO/IEC 5218, and common words in the languages of the
// samples. Refuses anything else with kBadSex.
Canonical<Bytes> CanonicalSex(ByteView value);

}  // namespace symbolon::identity
