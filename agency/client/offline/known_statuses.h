#pragma once
// The record statuses that a verifier knows offline. They come from its status snapshot (the signed status of all
// records), and from the revocations and suspensions ("refusals") that nodes have proved since that snapshot.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>

#include "client/offline/snapshot_file.h"
#include "client/verdict/status_rules.h"

namespace symbolon::offline {

// Not thread-safe. Several instances may share the files.
class KnownStatuses {
 public:
  // Reads the snapshot and the refusals from the folder of the trust bundle `bundle`. Missing files are not an error.
  KnownStatuses(const std::string& bundle, const ledger::Trust& trust, const Note& note);

  // Checks whether any process has stored refusals. If not, Read skips reading them. Call it before verifying each
  // document or group of documents.
  void LookForRefusals();

  // Returns what is stored about the attestation. `signatures` is the number of voters that must have signed a valid
  // status, or 0 for a majority.
  StoredStatus Read(uint64_t number, const ledger::Trust& trust, size_t signatures);

  // Stores a revocation or suspension that a node has proved, until a snapshot includes it. Deletes a stored suspension
  // that has been lifted.
  absl::Status Remember(const ProvedStatus& proved);

  const std::optional<ProvedSnapshot>& snapshot() const { return snapshot_; }

 private:
  absl::StatusOr<std::optional<ledger::Status>> StatusInSnapshot(ProvedSnapshot& snapshot, uint64_t number,
                                                                 const ledger::Trust& trust) const;

  std::string file_;
  Digest network_;
  std::optional<ProvedSnapshot> snapshot_;
  bool has_refusals_ = true;
};

// Deletes the stored refusals that are included in a snapshot taken at ledger size `size`.
void ForgetRefusals(const std::string& snapshot_file, const Digest& network, uint64_t size);

}  // namespace symbolon::offline
