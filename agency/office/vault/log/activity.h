#pragma once
// Counts what each clerk and service of a shared vault does in a day, and points the auditor to unusual days.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

// Counts a log line, within the transaction that writes it.
absl::Status CountActivity(Database& database, const VaultKey& key, const LogLine& line);

// Searches the last seven days, the newest first. A count is unusual if it is at least 20, and over three times the actor's
// average on those of the 28 earlier days that had this act.
absl::StatusOr<std::vector<UnusualDay>> FindUnusualDays(Database& database, const VaultKey& key,
                                                        uint64_t now_ms);

// Counts the new records of the actor's office on each of `days` days. `first_day` is in days since 1970, in UTC. Records
// that the actor may not see are left out.
absl::StatusOr<std::vector<uint64_t>> CountRegistrations(Vault& vault, uint64_t first_day, uint64_t days);

}  // namespace symbolon::office
