#pragma once
// A Database on a PostgreSQL server, version 14 or later, through libpq (docs/operating/national.md).
//
// A commit counts only when the server's synchronous standbys have it. A broken connection is reopened, but never
// within a transaction or while it holds the signing lock. Connection errors are Unavailable (`database_unavailable`).

#include <absl/status/statusor.h>

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "office/vault/database/database.h"

namespace symbolon::office {

// Refuses an address with a password. Passwords come from libpq's password file or environment.
absl::StatusOr<std::unique_ptr<Database>> OpenPostgres(const std::string& url);

// Returns the database's current faults within seconds, each with cause and remedy. The error reasons are
// `database_away`, `standby_away`, `transaction_pooler`, `turn_held` (the signing lock is held), `two_primaries`, `not_durable` and
// `no_synchronous_standby`. The last two do not by themselves block any operation. If a newer primary is found, all
// connections of this process move to it.
std::vector<absl::Status> DiagnosePostgres(const std::string& url);
// Returns HOST:PORT of the primary that was found last, or nothing. It does not wait.
std::string PostgresPrimary(const std::string& url);

// Encodes a value for a parameter or column of the type BIGINT[].
Bytes BigintArray(std::span<const uint64_t> numbers);

}  // namespace symbolon::office
