#pragma once
// Canonical form of `mrz` (docs/specification/records.md section 2.1): the lines of a machine-readable zone as printed,
// joined by U+000A. They must have a format of ICAO Doc 9303 parts 4-7 and correct check digits (part 3
// section 4.9).

#include <string>

#include "base/bytes.h"
#include "identity/canonical/reject.h"

namespace symbolon::identity {

// Accepts LF or CR LF between the lines and one at the end. Refuses with kBadMrz or kBadCheckDigit.
Canonical<Bytes> CanonicalMrz(ByteView value);

// The format of a canonical MRZ, as a token of the slot mrz_format: "td3".
std::string_view MrzFormatName(ByteView canonical_mrz);

// The fields of a canonical MRZ, as they are printed (Doc 9303 parts 4 to 7, section 4.2). Only the number has no fillers.
struct MrzFields {
  std::string state, name, number, nationality, birth, expiry;
  char sex = '<';
};
MrzFields FieldsOfMrz(ByteView canonical_mrz);

// The check digit of a field: the weights 7, 3, 1 apply to the values of 0-9, A-Z (10-35) and '<' (0).
char MrzCheckDigit(ByteView field);

}  // namespace symbolon::identity
