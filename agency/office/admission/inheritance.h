#pragma once
// Lets a survivor follow what a source later says under the number of its revoked duplicate.

#include "office/rules/plan.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// `act` is kSuspend or kReinstate, and `change` has causes of tables. If its record is a duplicate, this adds the same change
// for the survivor to `statuses`, provided that the actor may change that. Returns whether it has added anything.
absl::StatusOr<bool> PassToSurvivor(Vault& vault, Act act, const CauseChange& change,
                                    StatusDecisions& statuses);

}  // namespace symbolon::office
