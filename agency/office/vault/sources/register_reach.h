#pragma once
// Decides which records an office's register may update. A record still gets updates from the register that it came
// from after it is restricted (hidden from other offices) or handed over to another office.

#include <absl/status/statusor.h>

#include "office/vault/vault.h"

namespace symbolon::office {

// Tells whether `owner` is the acting office, or has received records from that office or from an office below it.
absl::StatusOr<bool> RegisterReaches(Vault& vault, OfficeId owner);

}  // namespace symbolon::office
