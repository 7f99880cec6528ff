#pragma once
// Verifies a chip's response to a challenge, which ICAO Doc 9303-11 section 6.1 calls active authentication. A copy of a
// chip lacks the private key, so it cannot respond.

#include <absl/status/status.h>

#include "base/bytes.h"

namespace symbolon::documents {

inline constexpr size_t kChallengeBytes = 8;

// Returns OK if the key in `data_group_15` has signed `challenge`. An RSA response follows scheme 1 of ISO/IEC 9796-2, and
// an ECDSA response is in plain form or in DER. Fails with Unauthenticated if a complete response is wrong, with
// OutOfRange if it is cut off, and with Unimplemented if the key is unreadable, too short or of another kind. The
// caller must make sure that a state has signed the data group.
absl::Status VerifyChipResponse(ByteView data_group_15, ByteView challenge, ByteView response);

}  // namespace symbolon::documents
