#pragma once
// The status snapshot beside a trust bundle. A hidden copy holds the last good one.

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "client/observer.h"
#include "ledger/proofs/trust.h"
#include "ledger/snapshot/status_snapshot.h"

namespace symbolon::offline {

// A snapshot whose head the voters have signed.
struct ProvedSnapshot {
  ledger::StatusSnapshot statuses;
  ledger::HeadFacts head;
};

// Returns "status.snapshot" in the bundle's folder. For "NAME.trust.json" it is "NAME.status.snapshot".
std::string SnapshotBeside(const std::string& bundle);

// Fails with InvalidArgument unless the voters have signed its head.
absl::StatusOr<ProvedSnapshot> Prove(ledger::StatusSnapshot snapshot, const ledger::Trust& trust);

// Reads and verifies the whole snapshot. Fails with InvalidArgument if it is altered, truncated or another network's.
absl::StatusOr<ProvedSnapshot> ReadSnapshotFile(const std::string& file, const ledger::Trust& trust);

// OK if `next` may take the place of `kept`. FailedPrecondition: it is older. DataLoss: the two contradict each other.
absl::Status MayReplace(const ProvedSnapshot& kept, const ProvedSnapshot& next);

// Returns the newest good snapshot that was ever in `file`; nothing if there was none. A new file is checked whole, once.
// `note` is told why it is refused.
std::optional<ProvedSnapshot> ReadNewestSnapshot(const std::string& file, const ledger::Trust& trust,
                                                 const Note& note);

// Returns a text that changes with the file or its copy.
std::string StampOfSnapshot(const std::string& file);

// Stores newer signatures of the snapshot's head beside it. ReadNewestSnapshot verifies and uses them.
absl::Status KeepRenewedHead(const std::string& file, const ledger::SignedHead& head, const Digest& network);

// Writes the file and its copy, each atomically.
absl::Status KeepSnapshot(const std::string& file, const ledger::StatusSnapshot& snapshot,
                          const Digest& network);

}  // namespace symbolon::offline
