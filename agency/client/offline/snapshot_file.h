#pragma once
// Reads and writes the status snapshot, the file with the signed status of all records for offline use. It is stored
// next to the trust bundle, along with a hidden copy of the last valid snapshot. Both are either whole, or an index
// of the segments in a folder beside them (segment_folder.h). Readers take either.

#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <string>

#include "client/observer.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon::offline {

// A snapshot whose head (the ledger's size and root hash) has verified signatures of the voting nodes.
struct ProvedSnapshot {
  ledger::StatusSnapshot statuses;
  ledger::HeadFacts head;
};

// How a snapshot is written. A new post gets the whole file.
enum class SnapshotLayout { kAsBefore, kWhole, kSegments };

// Returns "status.snapshot" in the bundle's folder. For "NAME.trust.json" it is "NAME.status.snapshot".
std::string SnapshotBeside(const std::string& bundle);

// Fails with InvalidArgument unless the voting nodes have signed the snapshot's head.
absl::StatusOr<ProvedSnapshot> Prove(ledger::StatusSnapshot snapshot, const ledger::Trust& trust);

// Reads and verifies the file. Fails with InvalidArgument if it is altered, truncated or another network's. The segments
// of an index are verified when they are used.
absl::StatusOr<ProvedSnapshot> ReadSnapshotFile(const std::string& file, const ledger::Trust& trust);

// Checks that `next` may replace the stored snapshot `kept`. Fails with FailedPrecondition if `next` is older, and with
// DataLoss if the snapshots contradict each other.
absl::Status MayReplace(const ProvedSnapshot& kept, const ProvedSnapshot& next);

// Returns the newest valid snapshot from `file` or its hidden copy, or nullopt if neither is valid. A new file is fully
// verified once. If it is rejected, `note` receives the reason.
std::optional<ProvedSnapshot> ReadNewestSnapshot(const std::string& file, const ledger::Trust& trust,
                                                 const Note& note);

// Returns a string that changes whenever the file, its hidden copy or one of its segments changes.
std::string StampOfSnapshot(const std::string& file);

// Stores newer signatures of the snapshot's head beside it. ReadNewestSnapshot verifies and uses them.
absl::Status KeepRenewedHead(const std::string& file, const ledger::SignedHead& head, const Digest& network);

// Writes the segments that the post lacks, and then the file and its copy, each atomically. `before_file` runs when all
// segments have proved to be right, and its error stops the call. The caller must hold the post's lock.
absl::Status KeepSnapshot(const std::string& file, const ledger::StatusSnapshot& snapshot,
                          const Digest& network, bool in_segments,
                          const std::function<absl::Status()>& before_file);

}  // namespace symbolon::offline
