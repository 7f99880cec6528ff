#include "office/vault/database/open_database.h"

#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/sqlite.h"

namespace symbolon::office {

absl::StatusOr<std::unique_ptr<Database>> OpenDatabase(const std::string& place, bool create) {
  if (IsDatabaseUrl(place)) return OpenPostgres(place);
  if (create || files::FileExists(place)) return OpenSqlite(place, create);
  return absl::NotFoundError(
      place +
      ": there is no vault. Was it lost? Then bring back a backup (symbolon records restore). "
      "A new office gets one with its first `symbolon publish`");
}

}  // namespace symbolon::office
