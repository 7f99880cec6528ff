// Converts what older releases have stored in a vault.
#pragma once

#include <absl/status/statusor.h>

namespace symbolon::office {

class UpgradeProgress;
class VaultWithSearch;

// Runs any pending conversions. After an interruption, the next call resumes.
absl::Status FinishUpgrade(VaultWithSearch& vault, UpgradeProgress& progress);
// Returns the length that the log had at the last upgrade.
absl::StatusOr<uint64_t> LogLinesOfOlderReleases(VaultWithSearch& vault);

// Derives the causes from the tables and the log of releases before 0.4.0, in one transaction. It does
// nothing after RetireFormerCauses.
absl::Status ConvertFormerCauses(VaultWithSearch& vault);

// Hides the adopted records from other offices, and opens a case for each that has leftovers (rules/adoption.h).
absl::Status SealFormerAdoptions(VaultWithSearch& vault);

}  // namespace symbolon::office
