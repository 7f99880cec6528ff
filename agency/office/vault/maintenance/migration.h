#pragma once
// Moves a vault from its file into an empty database of PostgreSQL (docs/operating/national.md#moving-in).

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "office/vault/vault.h"

namespace symbolon::office {

// Reports progress as a count of record versions. `stage` is "copying", "comparing" or "merging".
using OnMoving = std::function<void(const char* stage, uint64_t done, uint64_t total)>;

// Copies the vault, compares the copy with the file, and then calls MarkMoved. Other programs may use the file during
// the copying, but must wait during the comparison. After an interruption the same call resumes, and copies only what
// differs. Returns the number of record versions.
absl::StatusOr<uint64_t> MigrateVault(const std::string& file, const std::string& url, const Opener& opener,
                                      const OnMoving& on_progress);

// Marks the vault file so that no program opens or changes it again. Its data stays intact. Call it in a transaction.
absl::Status MarkMoved(Database& file);

}  // namespace symbolon::office
