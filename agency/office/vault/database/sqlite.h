#pragma once
// A Database in one file of SQLite.

#include <absl/status/statusor.h>

#include <memory>
#include <string>
#include <vector>

#include "office/vault/database/database.h"
#include "office/vault/database/sqlite_virtual_file.h"

namespace symbolon::office {

// What is deleted is overwritten. With `create` the file is made if there is none.
absl::StatusOr<std::unique_ptr<Database>> OpenSqlite(const std::string& file, bool create);
// For this connection alone, in a temporary file without a name. Nothing of it is synced.
absl::StatusOr<std::unique_ptr<Database>> OpenTemporarySqlite();

// Reads the whole file. DataLoss: it is damaged.
absl::Status CheckSqlitePages(const std::string& file);

// Writes all of it into an empty file, without what was deleted. It sees one state, and others may write meanwhile.
absl::Status CopySqlite(Database& database, VirtualFile& file);
absl::StatusOr<std::vector<std::string>> SqliteTables(Database& database);
// From now on nothing changes this vault, not even an earlier release that has it open.
absl::Status FreezeSqlite(Database& database);

}  // namespace symbolon::office
