#pragma once
// Reads and writes the status snapshot, the file with the signed status of all records for offline use. It is stored
// next to the trust bundle, along with a hidden copy of the last valid snapshot.

#include <absl/status/statusor.h>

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

// Returns "status.snapshot" in the bundle's folder. For "NAME.trust.json" it is "NAME.status.snapshot".
std::string SnapshotBeside(const std::string& bundle);

// Fails with InvalidArgument unless the voting nodes have signed the snapshot's head.
absl::StatusOr<ProvedSnapshot> Prove(ledger::StatusSnapshot snapshot, const ledger::Trust& trust);

// Reads and verifies the whole snapshot. Fails with InvalidArgument if it is altered, truncated or another network's.
absl::StatusOr<ProvedSnapshot> ReadSnapshotFile(const std::string& file, const ledger::Trust& trust);

// Checks that `next` may replace the stored snapshot `kept`. Fails with FailedPrecondition if `next` is older, and with
// DataLoss if the snapshots contradict each other.
absl::Status MayReplace(const ProvedSnapshot& kept, const ProvedSnapshot& next);

// Returns the newest valid snapshot from `file` or its hidden copy, or nullopt if neither is valid. A new file is fully
// verified once. If it is rejected, `note` receives the reason.
std::optional<ProvedSnapshot> ReadNewestSnapshot(const std::string& file, const ledger::Trust& trust,
                                                 const Note& note);

// Returns a string that changes whenever the file or its hidden copy changes.
std::string StampOfSnapshot(const std::string& file);

// Stores newer signatures of the snapshot's head beside it. ReadNewestSnapshot verifies and uses them.
absl::Status KeepRenewedHead(const std::string& file, const ledger::SignedHead& head, const Digest& network);

// Writes the file and its copy, each atomically.
absl::Status KeepSnapshot(const std::string& file, const ledger::StatusSnapshot& snapshot,
                          const Digest& network);

}  // namespace symbolon::offline
