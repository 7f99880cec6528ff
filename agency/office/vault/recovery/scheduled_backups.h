#pragma once
// Backs a vault up to a second place while a desk or a service runs (docs/guides/recovery.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "office/model/recovery.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Names the copy of the ErasuresFile in a folder of backups.
std::string ErasuresIn(const std::string& folder);

// Makes a backup if the folder has no recent one of this vault, and then deletes the oldest. The vault keeps an error until
// the next success (VaultBackups::BackupFailure). It also copies new erasures to the folder. A caller that keeps `stamp`
// between calls saves reading them while neither file changes.
absl::Status BackUpIfDue(Vault& vault, const BackupSchedule& schedule, uint64_t now_ms,
                         std::string* stamp = nullptr);

}  // namespace symbolon::office
