#pragma once
// Decides which records an office's register may update. The register is the system from which the office exports its
// tables. It keeps updating the records that came from it, even if they were since restricted (hidden from other
// offices) or handed over to another office.

#include <absl/status/statusor.h>

#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

// Tells whether `owner` is the current user's office, or has received records from that office or from an office below
// it.
absl::StatusOr<bool> RegisterReaches(VaultWithLog& vault, OfficeId owner);

}  // namespace symbolon::office
