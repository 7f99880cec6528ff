#pragma once
// The first bytes of each kind of backup (docs/specification/formats.md section 13). A restore names the right command
// if it is given the other kind.

#include <string_view>

namespace symbolon::office {

inline constexpr std::string_view kKeyBackupLabel = "symbolon/backup/v2";
inline constexpr std::string_view kOldKeyBackupLabel = "symbolon/backup/v1";  // up to release 0.7.0
inline constexpr std::string_view kVaultBackupLabel = "symbolon/vaultbackup/v1";
inline constexpr std::string_view kOldVaultBackupLabel = "SQLite format 3";  // up to release 0.6.0

// Earlier releases took the bytes of a passphrase's file as they were, so no typed form may match them.
inline constexpr std::string_view kTryOriginalPassphraseFile =
    "If release 0.7.0 or earlier has made this backup, give the original file of its passphrase";

}  // namespace symbolon::office
