#pragma once
// Keys and configuration in one encrypted file, and back (docs/specification/formats.md section 13).

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::cli {

// Saves files, and folders with all that is in them but logs and nodes' data folders, which must never be put back.
// Returns what was saved. AlreadyExists when `backup` is there.
absl::StatusOr<std::vector<std::string>> WriteBackup(const std::vector<std::string>& paths,
                                                     const std::string& backup, ByteView passphrase);

// Puts every file where it was, but below `folder`, with its mode. AlreadyExists, and nothing is written, when one of
// them is there. Returns what was written.
absl::StatusOr<std::vector<std::string>> RestoreBackup(const std::string& backup, const std::string& folder,
                                                       ByteView passphrase);

}  // namespace symbolon::cli
