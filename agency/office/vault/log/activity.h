#pragma once
// Counts what each clerk and service of a shared vault does in a day, and points the auditor to unusual days.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

// Adds a log line to its actor's daily count, unless it is about a list. Call it in the transaction that writes the line.
absl::Status CountActivity(Database& database, const VaultKey& key, const LogLine& line);

// Returns the unusual counts of the last seven days, the newest first. An actor's count of one kind of action is
// unusual if it is at least 20, and over three times the actor's average. The average covers the 28 earlier days,
// except days without that action.
absl::StatusOr<std::vector<UnusualDay>> FindUnusualDays(VaultWithLog& vault, uint64_t now_ms);

absl::Status RemoveExpiredActivity(Database& database, uint64_t now_ms);

}  // namespace symbolon::office
