// Converts what older releases have stored in a vault.
#pragma once

#include <absl/status/statusor.h>

namespace symbolon::office {

class UpgradeProgress;
class Vault;

// The name of a setting that exists from when data of an older release is detected until all conversions have
// finished.
inline constexpr char kUpgradeDue[] = "upgrade due";
// This setting has the length of the log when a release after 0.3.0 first opened the vault.
inline constexpr char kFirstUpgrade[] = "first upgrade";

// Runs any pending conversions. After an interruption, the next call resumes.
absl::Status FinishUpgrade(Vault& vault, UpgradeProgress& progress);
// Indexes the log lines that older releases have written, in steps. Each line is indexed under the current office of
// its actor.
absl::Status CompleteLogIndex(Vault& vault, UpgradeProgress* progress = nullptr);
// Returns the length that the log had at the last upgrade.
absl::StatusOr<uint64_t> LogLinesOfOlderReleases(Vault& vault);

}  // namespace symbolon::office
