#pragma once
// When a record is revoked as a duplicate, the record that remains is its "survivor". If an import later suspends or
// reinstates the duplicate's number, this code applies the change to the survivor.

#include "office/model/case.h"
#include "office/rules/plan.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// If the record in `change` is a duplicate, adds the same change for its survivor to `statuses`, provided that the
// current user may change the survivor. Returns whether anything was added. `act` must be kSuspend or kReinstate, and
// the causes in `change` must come from imported tables.
absl::StatusOr<bool> PassToSurvivor(Vault& vault, Act act, const CauseChange& change,
                                    StatusDecisions& statuses);

// Returns the case that tells a survivor's office that `source` calls its duplicate suspended. Returns nothing if there
// is no survivor, or if it is another document. `values` are the duplicate's, or null if they were erased.
absl::StatusOr<std::optional<Case>> CaseForSurvivor(Vault& vault, RecordId duplicate,
                                                    const identity::Record* values,
                                                    const std::string& source);

}  // namespace symbolon::office
