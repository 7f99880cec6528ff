#pragma once
// What a post knows of statuses without asking: its snapshot, and the revocations and suspensions ("refusals") that nodes
// have proved to it since.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/offline/snapshot_file.h"
#include "identity/verify_presentation.h"

namespace symbolon::offline {

// Not thread-safe. Several may share the files.
class KnownStatuses {
 public:
  // Reads the files beside the trust bundle. It works without them, too.
  KnownStatuses(const std::string& bundle, const ledger::Trust& trust, const Note& note);

  // Call it before each paper, or each group of papers: if it finds no refusals of other processes, Amend looks for none.
  void LookForRefusals();

  // Corrects the verdict on a presentation. A revocation wins, whatever proves it. Otherwise the newest status does. Returns
  // true if the status is now the snapshot's. InvalidArgument: the kept snapshot is damaged.
  absl::StatusOr<bool> Amend(identity::PresentationResult& result, const ledger::Trust& trust,
                             const identity::VerifyOptions& options);

  // Keeps a revocation or suspension that a node has proved, until a snapshot covers it. Drops a suspension that has ended.
  absl::Status Remember(const identity::PresentationResult& result);

  const std::optional<ProvedSnapshot>& snapshot() const { return snapshot_; }

 private:
  std::string file_;
  Digest network_;
  std::optional<ProvedSnapshot> snapshot_;
  bool has_refusals_ = true;
};

// Drops the refusals that a snapshot of this size covers.
void ForgetRefusals(const std::string& snapshot_file, const Digest& network, uint64_t size);

// Finds nodes by name. Fails with NotFound for a name that no node ever had. The pointers live as long as `trust`.
absl::StatusOr<std::vector<const ledger::Node*>> FindDistrusted(const std::vector<std::string>& names,
                                                                const ledger::Trust& trust);

// Makes `result`, the verdict on this presentation, kSignerDistrusted if it needs a signature of these nodes. A refusal
// stands.
void Distrust(const std::vector<const ledger::Node*>& nodes, const identity::Presentation& shown,
              const ledger::Trust& trust, const identity::VerifyOptions& options,
              identity::PresentationResult& result);

}  // namespace symbolon::offline
