#pragma once
// Changing the status of attestations by their numbers, whether or not the vault has their records.

#include <absl/status/statusor.h>

#include <vector>

#include "office/publish/registrar.h"

namespace symbolon::office {

// One transaction, as SubmitStatusChange sends it: the ledger takes all changes or none. The vault notes those of its own
// records. After a kill the same call brings the vault up to the ledger, also if the ledger refuses the repetition.
absl::StatusOr<api::Submitted> SetStatus(Registrar& registrar, Vault& vault,
                                         const std::vector<ledger::StatusChange>& changes);

}  // namespace symbolon::office
