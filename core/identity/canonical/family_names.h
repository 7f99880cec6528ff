#pragma once
// Computes the look-up field family_names (docs/specification/records.md section 2.9). One of two family names is
// enough for a match, whether the register or the query has both. The ledger holds keyed hashes (tags) of these values,
// so the rules must never change. All functions are pure.

#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// Returns the family names without particles: PENA<DE<LA<CRUZ becomes PENA<CRUZ. As in passports, '<' separates words.
// If `given_latin` is empty, `family_latin` is returned unchanged.
Bytes FamilyNames(ByteView family_latin, ByteView given_latin);

// Returns the values, at most three, under which an issuer publishes a record. If there are several family names, the
// result starts with the first and the last of these names, each with a suffix that marks it as partial. The result
// always ends with FamilyNames(). For example, PENA<CRUZ gives PENA<*, CRUZ<* and PENA<CRUZ.
std::vector<Bytes> PublishedFamilyNames(ByteView family_latin, ByteView given_latin);

// Returns the values, at most three, that a look-up tries in order. With them, PENA and PENA<CRUZ match each other, but
// PENA<CRUZ does not match PENA<LOPEZ.
std::vector<Bytes> AskedFamilyNames(ByteView family_latin, ByteView given_latin);

}  // namespace symbolon::identity
