#pragma once
// Normalises record numbers that may contain letters of any script (docs/specification/records.md section 2.7). A
// number that CanonicalNumber() accepts gets the same results as in number.h. Any other number must contain a digit.

#include "identity/canonical/text.h"

namespace symbolon::identity {

// Returns the form that is published, in A-Z and 0-9: "IV-ЖБ 900001" becomes IVZHB900001.
Canonical<Bytes> RegisterNumber(ByteView value);

// Returns the upper-case form that identifies the record within its office, such as IV-ЖБ-900001. Letters that look
// like Latin letters are replaced by them.
Canonical<Bytes> RegisterNumberInParts(ByteView value);

}  // namespace symbolon::identity
