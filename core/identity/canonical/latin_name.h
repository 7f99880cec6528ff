#pragma once
// Canonical form of `latin_name` (docs/specification/records.md section 2.3): the name as an MRZ would have it if it had
// room (ICAO Doc 9303-3 sections 4.6 and 6). Two desks that hear or read the same name may type it
// differently. Their names have the same canonical form.

#include <vector>

#include "identity/canonical/text.h"

namespace symbolon::identity {

inline constexpr size_t kMaxLatinNameBytes = 128;

// A-Z, with a single '<' between components. Empty when nothing is left. `lang` is the declared language of a
// name in Cyrillic letters (ISO 639-1), or empty. Refuses with kDigitInName or kUntransliterable, or as
// CanonicalText() does.
Canonical<Bytes> CanonicalLatinName(ByteView value, std::string_view lang = {});

struct PersonName {
  Bytes family_latin;  // never empty
  Bytes given_latin;   // empty for a mononym
};

// The Latin forms of both names of a person. A person with a single name has it in family_latin, wherever the
// register put it (Doc 9303-3 section 3.4). Refuses with kNoName when nothing is left of either.
Canonical<PersonName> CanonicalPersonName(ByteView family, ByteView given, std::string_view lang = {});

// The components of both Latin names in their order.
std::vector<Bytes> NameComponents(ByteView family_latin, ByteView given_latin);

// The components sorted by bytes and joined by '<'.
Bytes SortedName(std::vector<Bytes> components);

}  // namespace symbolon::identity
