#pragma once
// Canonical form of `bytes` (docs/specification/records.md section 2.7): raw bytes, which files write in hexadecimal.

#include "identity/canonical/text.h"

namespace symbolon::identity {

inline constexpr size_t kMaxBytesValue = 64;

// Reads 1-64 bytes in hexadecimal of either case. The limit keeps images and templates out. Refuses with
// kBadBytes or kTooLong.
Canonical<Bytes> CanonicalHexBytes(ByteView value);

}  // namespace symbolon::identity
