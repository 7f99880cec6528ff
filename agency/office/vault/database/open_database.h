#pragma once
// Opens the database of a vault, without its key.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "office/vault/database/database.h"

namespace symbolon::office {

// Opens an SQLite file or a postgresql:// address. Fails with NotFound for a missing file, unless `create` is set.
absl::StatusOr<std::unique_ptr<Database>> OpenDatabase(const std::string& place, bool create);

}  // namespace symbolon::office
