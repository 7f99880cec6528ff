#pragma once
// Checks that this machine's libsodium accepts the same keys and signatures as the rest of the network.

#include <absl/status/status.h>

namespace symbolon {

// Initialises libsodium, and runs the test cases on which its versions differ
// (docs/specification/formats.md#11-ed25519). If a case fails, returns FailedPrecondition with the case and the remedy.
// Thread-safe.
absl::Status CheckLibsodium();

}  // namespace symbolon
