#pragma once
// Moves a vault from its file into an empty database of PostgreSQL (docs/operating/national.md#moving-in).

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "office/vault/vault.h"

namespace symbolon::office {

// Reports progress in versions. `stage` is "copying", "comparing" or "merging".
using OnMoving = std::function<void(const char* stage, uint64_t done, uint64_t total)>;

// Others may work with the file while it is copied, and wait while it is compared. Only then is it frozen. After an
// interruption the same call resumes, and copies only what differs. Returns the number of versions.
absl::StatusOr<uint64_t> MigrateVault(const std::string& file, const std::string& url, const Opener& opener,
                                      const OnMoving& on_progress);

// Keeps all programs from opening or changing the file, whose data stay whole. It needs a transaction.
absl::Status MarkMoved(Database& file);

}  // namespace symbolon::office
