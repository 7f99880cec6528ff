#include "office/vault/records/duplicate_pairs.h"

#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {

absl::Status NoteDuplicates(VaultWithRecords& vault, uint64_t number_key, OfficeId office,
                            const HeldRecord& twin) {
  Database& database = vault.storage().database();
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> made,
      database.Integers(
          "INSERT INTO twins (one, other, time) VALUES (?, ?, ?) ON CONFLICT DO NOTHING RETURNING id",
          number_key, vault.hashes().NumberKey(*twin.record.type, twin.number, twin.office), NowMs()));
  if (made.empty() || (office == kWholeAgency && *twin.office == kWholeAgency)) return absl::OkStatus();
  return database.Run("INSERT INTO assigned VALUES (?1, 1, ?2), (?1, 1, ?3) ON CONFLICT DO NOTHING", made[0],
                      office, twin.office);
}

}  // namespace symbolon::office
