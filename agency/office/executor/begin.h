#pragma once
// These functions run before every change to records. They finish the work of interrupted processes, and check for
// "lost" attestations: records that the office's keys have published on the ledger, but that its vault (record store)
// lacks.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "office/executor/executor.h"

namespace symbolon::office {

// Asks the user before lost attestations are revoked. Returning an error cancels the revocation.
using AskAboutLost = std::function<absl::Status(const Lost& lost, const std::string& question)>;

struct Begun {
  uint64_t expired = 0;                 // records that were erased because their retention period is over
  std::vector<PublishedBatch> batches;  // batches that earlier processes left pending, now sent
};

// Returns "in 2 batches signed at TIME, TIME", by the ledger's clock. `lost` must have a batch.
std::string WhenSigned(const Lost& lost);

inline constexpr char kLostAttestations[] = "lost_attestations";

// Fails with FailedPrecondition (kLostAttestations) if the office's keys have signed anything that the vault lacks. That happens if a
// second office uses the keys, the vault is an old copy, or a key was stolen.
absl::Status CheckNothingLost(Registrar& registrar, const Vault& vault);
// Fails likewise if the ledger may have a suspension that the vault does not know. It needs a majority of the voters.
absl::Status CheckMayLift(Registrar& registrar, Vault& vault);

// Erases expired records, and sends the changes that earlier processes left pending. Lost attestations are revoked if
// `revoke_lost` returns OK. If `revoke_lost` is null, they make the call fail (CheckNothingLost).
absl::StatusOr<Begun> BeginPublishing(Registrar& registrar, Vault& vault,
                                      const AskAboutLost& revoke_lost = nullptr);

// Call this before looking for the records that `act` will change. If `act` publishes records, this calls
// BeginPublishing, and for a reinstatement CheckMayLift. Otherwise it only finishes pending changes, so that a wrong
// clock or an outdated vault cannot block a revocation. While no node answers, a revocation, suspension or erasure may begin with those changes still waiting.
absl::Status BeginChange(Registrar& registrar, Vault& vault, Act act);

}  // namespace symbolon::office
