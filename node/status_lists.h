#pragma once
// Stores and serves what verifiers of documents need from a node: its agency's signed lists of document statuses, and
// every agency's revoked signing keys. The functions are thread-safe, and may block on disk I/O.

#include <absl/status/statusor.h>

#include <cstdint>

#include "base/bytes.h"
#include "node/context.h"

namespace symbolon::node {

// Returns the lists from number `first` on, each as a line "NUMBER TOKEN", and stops after about `enough_bytes`
// (proto/status.proto). `known` holds the fingerprints of the lists that the caller has. For these lists, TOKEN is
// replaced by "=" and the fingerprint in hex.
absl::StatusOr<Bytes> ReadStatusLists(const Context& context, uint64_t first, ByteView known,
                                      size_t enough_bytes = 1 << 20);

// Stores the revocation of a signer. Fails with InvalidArgument unless the agency's CA has signed it, so a thief of an
// office's keys cannot replace an entry.
absl::Status KeepRevokedSigner(const Context& context, const Bytes& entry);

}  // namespace symbolon::node
