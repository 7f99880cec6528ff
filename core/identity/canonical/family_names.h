#pragma once
// The field family_names (docs/specification/records.md section 2.9): one of two family names is enough, whether the
// register has both or the person says both. Tags of these values are published, so the rules never change. Pure.

#include <vector>

#include "base/bytes.h"

namespace symbolon::identity {

// Returns the family names without particles: PENA<CRUZ for PENA<DE<LA<CRUZ. A name without given names stays as it is.
Bytes FamilyNames(ByteView family_latin, ByteView given_latin);

// Returns what an issuer publishes, at most three values: of several names the first and the last, each marked as a part,
// then FamilyNames().
std::vector<Bytes> PublishedFamilyNames(ByteView family_latin, ByteView given_latin);

// Returns what a desk asks for, one after the other, at most three values. So PENA and PENA<CRUZ find each other, and
// PENA<CRUZ does not find PENA<LOPEZ.
std::vector<Bytes> AskedFamilyNames(ByteView family_latin, ByteView given_latin);

}  // namespace symbolon::identity
