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

}  // namespace symbolon::office
