#pragma once
// What a node keeps for verifiers of documents: its agency's status lists, and every agency's revoked signers. Thread-safe.
// May wait for the disk.

#include <absl/status/statusor.h>

#include <cstdint>

#include "base/bytes.h"
#include "node/context.h"

namespace symbolon::node {

// Returns the lists as GetSnapshotRequest.status_lists_from describes them (proto/status.proto).
absl::StatusOr<Bytes> ReadStatusLists(const Context& context, uint64_t first, ByteView known,
                                      size_t enough_bytes = 1 << 20);

// Stores the revocation of a signer. Fails with InvalidArgument unless the agency's CA has signed it, so a thief of an
// office's keys cannot replace an entry.
absl::Status KeepRevokedSigner(const Context& context, const Bytes& entry);

}  // namespace symbolon::node
