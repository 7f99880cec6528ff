#pragma once
// The status snapshot holds the status of every attestation (published record) by its number, for offline use. A node
// sends it as segments and updates (docs/specification/formats.md section 8.1). Segments may come from different times
// and nodes, because one update brings them all to the same signed ledger head.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>

#include "ledger/entries/entry_header.h"
#include "ledger/proofs/head.h"
#include "ledger/snapshot/status_runs.h"
#include "ledger/state/verdict.h"

namespace symbolon::ledger {

inline constexpr uint64_t kNumbersPerSegment = uint64_t{1} << 20;
inline constexpr uint64_t kMaxSnapshotNumbers = uint64_t{1} << 34;
inline constexpr size_t kMaxSnapshotPartBytes = size_t{8} << 20;

constexpr uint64_t SegmentCount(uint64_t status_count) {
  return (status_count + kNumbersPerSegment - 1) / kNumbersPerSegment;
}

// The statuses of kNumbersPerSegment consecutive attestations when the ledger had `size` entries. A segment cannot be
// verified alone.
struct SnapshotSegment {
  uint64_t number = 0;
  uint64_t size = 0;
  uint64_t status_count = 0;  // the number of statuses in the whole ledger at that size
  Bytes runs;                 // encoded by WriteRuns, relative to the segment's first attestation number
};

// The statuses that ledger entries after index `since` have changed. This includes the attestation numbers of rejected
// batches, whose status is "void". The update applies to segments from any ledger size between `since` and the size of
// `head`.
struct SnapshotUpdate {
  SignedHead head;
  uint64_t since = 0;
  StatusRuns runs;
};

Bytes EncodeSegment(const SnapshotSegment& segment);
Bytes EncodeUpdate(const Digest& network, const SnapshotUpdate& update);
// These fail with InvalidArgument unless the bytes are exactly one segment or update. Neither verifies the contents.
absl::StatusOr<SnapshotSegment> DecodeSegment(ByteView bytes);
absl::StatusOr<SnapshotUpdate> DecodeUpdate(ByteView bytes, const Digest& network);

// Reads the signed head of a snapshot or an update. Fails with InvalidArgument if the head is malformed, or counts more
// than kMaxSnapshotNumbers statuses.
absl::StatusOr<SignedHead> ReadSnapshotHead(Reader& in, const Digest& network);

// Whether this ledger entry changes statuses, so that an update must include it.
bool ChangesStatuses(const EntryHeader& header, Verdict verdict);

// Collects the runs of an update from entries, in the ledger's order.
class UpdateBuilder {
 public:
  absl::Status Add(const EntryHeader& header, Verdict verdict);
  // Returns an upper bound on the size of Runs().
  size_t size() const { return runs_.size(); }
  StatusRuns Runs() const;

 private:
  std::map<uint64_t, StatusRun> runs_;  // by first number
};

}  // namespace symbolon::ledger
