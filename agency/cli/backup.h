#pragma once
// Keys and configuration in one encrypted file, and back (docs/specification/formats.md section 13). The memory that
// these functions need does not depend on the size of the files, except for a backup of release 0.7.0 or earlier.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/bytes.h"
#include "cli/backup_selection.h"

namespace symbolon::cli {

// Saves what SelectForBackup selects, reads it back, and returns the selection. After an error there is no backup.
// AlreadyExists when `backup` is there. Fails with the reason `empty_backup` if there is nothing to save.
absl::StatusOr<BackupSelection> WriteBackup(const std::vector<std::string>& paths, const std::string& backup,
                                            ByteView passphrase);

// Puts every file where it was, but below `folder`, with its mode. It finishes a restore that was killed: a file with
// the saved content stays, and half-written ones are removed. AlreadyExists if a file has other content. After an error
// no file is added. ResourceExhausted if the memory is too small. Returns the paths of all the backup's files.
absl::StatusOr<std::vector<std::string>> RestoreBackup(const std::string& backup, const std::string& folder,
                                                       ByteView passphrase);

}  // namespace symbolon::cli
