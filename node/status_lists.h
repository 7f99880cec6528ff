#pragma once
// What a node keeps for verifiers of documents: its agency's status lists, and every agency's revoked signers. Thread-safe. May
// wait for the disk.

#include <absl/status/statusor.h>

#include <cstdint>

#include "base/bytes.h"
#include "node/context.h"

namespace symbolon::node {

// As GetSnapshotRequest.status_lists_from says (proto/status.proto).
absl::StatusOr<Bytes> ReadStatusLists(const Context& context, uint64_t first, ByteView known,
                                      size_t enough_bytes = 1 << 20);

// InvalidArgument unless the agency's authority has signed it. So whoever has stolen an office cannot replace one.
absl::Status KeepRevokedSigner(const Context& context, const Bytes& entry);

}  // namespace symbolon::node
