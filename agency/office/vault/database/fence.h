#pragma once
// Adds triggers that block writes by programs older than release 0.4.0 that have the vault open already. These programs
// do not check the vault's format or key again, but they lack the SQL function or session setting that the triggers
// require. Add the triggers within a transaction.

#include <string>
#include <vector>

#include "office/vault/database/database.h"

namespace symbolon::office {

// Blocks the old programs from starting any new change. On SQLite, no trigger can stop them from sending look-up tags,
// or changes that are stored already, to the ledger.
absl::Status FenceActs(Database& database);
absl::StatusOr<bool> AreActsFenced(Database& database);

// Blocks the old programs from changing these tables. On SQLite, it also blocks a newer program with an outdated vault
// key.
absl::Status FenceTables(Database& database, const std::vector<std::string>& tables);

}  // namespace symbolon::office
