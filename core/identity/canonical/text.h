#pragma once
// Canonical form of `text` and `name` (docs/specification/records.md section 2.1): the text as registered, so that a court
// can read it. Only white space and invisible characters are normalised.

#include "identity/canonical/unicode.h"

namespace symbolon::identity {

inline constexpr size_t kMaxTextBytes = 256;

// NFC without invisible characters. A run of white space becomes one space (U+0020), and there is none at
// either end. Case, script, punctuation and digits stay. An empty result means that the value is absent.
// Refuses with kBadEncoding, kBadCharacter or kTooLong.
Canonical<Bytes> CanonicalText(ByteView value);

// The same as code points, for the canonical forms that start from the text.
Canonical<std::u32string> CanonicalTextPoints(ByteView value);

// The soft hyphen, zero-width space, direction marks, byte order mark and similar characters. No value
// keeps them.
bool IsInvisible(char32_t c);
// U+200C and U+200D. Some words differ only by them in Persian, Bengali, Khmer and Devanagari, so text keeps
// them. Latin names drop them.
bool IsJoiner(char32_t c);
bool IsWhiteSpace(char32_t c);

}  // namespace symbolon::identity
