#pragma once
// The compressed status of every attestation (published record) at one signed ledger head
// (docs/specification/formats.md section 8.1). Each segment carries the root of its Merkle subtree, so verifying one
// status requires hashing only one segment.
//
// The caller must verify the head's signatures with Trust::VerifyHead.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "ledger/snapshot/parts.h"
#include "ledger/state/status_register.h"

namespace symbolon::ledger {

inline constexpr size_t kMaxSnapshotBytes = size_t{256} << 20;

// Copies the packed statuses of one segment, which is cheap enough to do under a lock. The result is empty for a
// segment past the end of `statuses`.
Bytes CopySegment(const StatusRegister& statuses, uint64_t segment);
// Compresses packed statuses into the form of SnapshotSegment::runs.
Bytes CompressSegment(ByteView packed);

// Copyable. Const functions are thread-safe.
class StatusSnapshot {
 public:
  // Fails with InvalidArgument unless the bytes are one snapshot of this network, and the segments' roots match its
  // head.
  static absl::StatusOr<StatusSnapshot> Decode(ByteView bytes, const Digest& network);
  // Builds a snapshot from segments 0, 1, ... and an update that applies to them all. Fails with InvalidArgument unless
  // the result matches the update's head.
  static absl::StatusOr<StatusSnapshot> Assemble(const std::vector<SnapshotSegment>& segments,
                                                 const SnapshotUpdate& update);
  // Like Assemble, but starts from this snapshot. It hashes only the segments that change.
  absl::StatusOr<StatusSnapshot> Updated(const SnapshotUpdate& update) const;

  Bytes Encode(const Digest& network) const;
  const SignedHead& head() const { return head_; }
  // A segment past the end has no runs.
  SnapshotSegment Segment(uint64_t number) const;

  // Fails with InvalidArgument if a segment does not hash to its stored root.
  absl::Status CheckSegments() const;
  // Returns nullopt if the number is newer than the snapshot. Checks the number's segment once, and fails like
  // CheckSegments.
  absl::StatusOr<std::optional<Status>> StatusOf(uint64_t attestation_number);

 private:
  struct Stored {
    std::optional<Digest> root;  // unset only while the snapshot is built
    Bytes runs;
  };

  static absl::StatusOr<StatusSnapshot> Build(std::vector<Stored> segments, const SnapshotUpdate& update);
  absl::StatusOr<Bytes> Unpack(uint64_t segment) const;
  absl::StatusOr<Bytes> UnpackChecked(uint64_t segment) const;
  absl::Status CheckRoots() const;

  SignedHead head_;
  std::vector<Stored> segments_;
  std::map<uint64_t, Bytes> checked_;  // packed, by segment
};

}  // namespace symbolon::ledger
