#pragma once
// These functions come before every change. They finish the work of earlier programs, and check that the vault is complete.

#include <absl/status/statusor.h>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "office/executor/executor.h"

namespace symbolon::office {

// Asks a person before the lost attestations are revoked. An error cancels that.
using AskAboutLost = std::function<absl::Status(const Lost& lost, const std::string& question)>;

struct Begun {
  uint64_t expired = 0;                 // records that were erased because their time is over
  std::vector<PublishedBatch> batches;  // batches of earlier programs that were sent now
};

// Returns "in 2 batches signed at TIME, TIME", by the ledger's clock. `lost` must have a batch.
std::string WhenSigned(const Lost& lost);

// Fails with FailedPrecondition if the office's keys have signed what the vault lacks: a second office uses them, the vault
// is an old copy, or a key was stolen.
absl::Status CheckNothingLost(Registrar& registrar, const Vault& vault);

// Erases expired records, and sends what earlier programs had begun. Attestations that the vault lacks are revoked if
// `revoke_lost` agrees. Without `revoke_lost`, they make the call fail (CheckNothingLost).
absl::StatusOr<Begun> BeginPublishing(Registrar& registrar, Vault& vault,
                                      const AskAboutLost& revoke_lost = nullptr);

// Call this before looking for the records that `act` is to change. For an act that attests, it is BeginPublishing. For any
// other it only finishes what earlier programs had begun, so that a wrong clock or an old vault stops no revocation.
absl::Status BeginChange(Registrar& registrar, Vault& vault, Act act);

}  // namespace symbolon::office
