#pragma once
// Numbers with letters of any script, as an office reads them (docs/specification/records.md section 2.7). For a number that
// CanonicalNumber() takes, the results are those of number.h. Any other needs a digit.

#include "identity/canonical/text.h"

namespace symbolon::identity {

// Returns what is attested, in A-Z and 0-9: "IV-ЖБ 900001" is IVZHB900001.
Canonical<Bytes> RegisterNumber(ByteView value);

// Returns what identifies the record in its office, in upper case: IV-ЖБ-900001. Letters that look like Latin ones become
// Latin.
Canonical<Bytes> RegisterNumberInParts(ByteView value);

}  // namespace symbolon::identity
