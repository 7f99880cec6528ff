#pragma once
// Whether this machine's libsodium judges keys and signatures as the rest of the network does.

#include <absl/status/status.h>

namespace symbolon {

// Starts libsodium, and tries it on the cases in which its versions differ (docs/specification/formats.md#11-ed25519). Fails
// with FailedPrecondition, with the case and the remedy, if it fails one. Thread-safe.
absl::Status CheckLibsodium();

}  // namespace symbolon
