#pragma once
// Canonical forms of `number` and `integer` (docs/specification/records.md section 2.7).

#include "identity/canonical/text.h"

namespace symbolon::identity {

inline constexpr size_t kMaxNumberBytes = 64;

// Numbers of documents, registrations and persons: A-Z and 0-9. Digits of any script become 0-9, and letters
// upper case. Punctuation, symbols and spaces are dropped. Refuses letters of other scripts with
// kBadCharacter. Refuses with kBadNumber when nothing or more than 64 characters are left.
Canonical<Bytes> CanonicalNumber(ByteView value);

// The same with one '-' wherever something between two characters was dropped. So 1/12 and 11/2 differ, which
// both have the canonical form 112.
Canonical<Bytes> NumberInParts(ByteView value);

// For print: the CanonicalText of a number. Empty if it is the same as in parts.
Bytes NumberAsWritten(ByteView value);

// Whether a cell says that there is no number: "N/A", "none", "sans objet", "not issued yet", "XXX". Many people would share
// such a number. Other numbers without a digit are none of these: registries draw them at random.
bool IsPlaceholderNumber(ByteView value);

// Drops the zeros in front of each part that has only digits: spreadsheets remove them, so 2024-00112 and 2024-112 are the same
// number.
Bytes WithoutZerosInFront(ByteView number_in_parts);

// A count in decimal without leading zeros, of at most 18 digits. Refuses anything else with kBadInteger.
Canonical<Bytes> CanonicalInteger(ByteView value);

}  // namespace symbolon::identity
