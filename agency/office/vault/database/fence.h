#pragma once
// Adds triggers that block the writes of releases before 0.4.0 that have the vault open already. Those check neither its
// format nor its key again, but they lack what the triggers require. Add the triggers within a transaction.

#include <string>
#include <vector>

#include "office/vault/database/database.h"

namespace symbolon::office {

// Blocks every new act of those releases. On SQLite, no trigger can stop them from sending tags, or what is stored already.
absl::Status FenceActs(Database& database);
absl::StatusOr<bool> AreActsFenced(Database& database);

// Stops every change of these tables. On SQLite, this also stops a newer program that has a replaced key.
absl::Status FenceTables(Database& database, const std::vector<std::string>& tables);

}  // namespace symbolon::office
