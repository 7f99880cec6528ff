#pragma once
// Creates the tables of a vault. schema.cc defines them all.

#include <absl/status/statusor.h>

#include <string_view>
#include <vector>

#include "office/vault/database/database.h"

namespace symbolon::office {

// Creates the tables of the first release in a new vault. This and AddTables need a transaction.
absl::Status MakeFirstTables(Database& database);
// Creates the missing tables of later releases.
absl::Status AddTables(Database& database);
// Returns the bodies of the triggers that a change of this table may run.
std::vector<std::string_view> TriggersOn(std::string_view table);
absl::StatusOr<bool> HasAllTables(Database& database);
// Creates the table of cases if it is missing. Unlike AddTables, this does not trigger an upgrade of the vault's data.
absl::Status AddCaseTable(Database& database);

}  // namespace symbolon::office
