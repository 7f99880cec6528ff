#pragma once
// Backs a vault up to a backup folder periodically while the web interface or the API service runs
// (docs/guides/recovery.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "office/model/recovery.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

// Returns the path, in a backup folder, of the copy of the file that lists erased records (ErasuresFile).
std::string ErasuresIn(const std::string& folder);

// Makes a backup if the folder has no recent backup of this vault, and then deletes the oldest backups. Also copies new
// lines of the erasures file to the folder. An error is stored in the vault until the next success
// (VaultBackups::BackupFailure). Pass the same `stamp` to each call to skip reading the erasures file and its copy
// while neither changes.
absl::Status BackUpIfDue(VaultWithSearch& vault, const BackupSchedule& schedule, uint64_t now_ms,
                         std::string* stamp = nullptr);

}  // namespace symbolon::office
