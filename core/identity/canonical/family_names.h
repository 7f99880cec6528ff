#pragma once
// Computes the look-up field family_names (docs/specification/records.md section 2.9). One of two family names is
// enough for a match, whether the register or the query has both. The ledger holds keyed hashes (tags) of these values,
// so the rules must never change. All functions are pure.

#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// Returns the family names without particles: PENA<CRUZ for PENA<DE<LA<CRUZ. A name without given names stays as it is.
Bytes FamilyNames(ByteView family_latin, ByteView given_latin);

// Returns the values, at most three, under which an issuer publishes a record. If there are several family names, the
// first and the last come first, each with a suffix that marks it as partial. The final value is FamilyNames().
std::vector<Bytes> PublishedFamilyNames(ByteView family_latin, ByteView given_latin);

// Returns the values, at most three, that a look-up tries in order. With them, PENA and PENA<CRUZ match each other, but
// PENA<CRUZ does not match PENA<LOPEZ.
std::vector<Bytes> AskedFamilyNames(ByteView family_latin, ByteView given_latin);

}  // namespace symbolon::identity
