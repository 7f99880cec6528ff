#pragma once
// A record goes on following the register that it came from, also after it is restricted or handed over to another office.

#include <absl/status/statusor.h>

#include "office/vault/vault.h"

namespace symbolon::office {

// Tells whether `owner` is the actor's office, or has got records from the actor's jurisdiction.
absl::StatusOr<bool> RegisterReaches(Vault& vault, OfficeId owner);

}  // namespace symbolon::office
