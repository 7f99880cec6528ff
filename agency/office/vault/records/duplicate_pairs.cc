#include "office/vault/records/duplicate_pairs.h"

#include "client/files.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/tasks/pair_store.h"

namespace symbolon::office {

absl::Status NoteDuplicates(VaultWithRecords& vault, uint64_t number_key, OfficeId office,
                            const HeldRecord& twin) {
  return PairStore(vault.storage().database())
      .Add(number_key, office, vault.hashes().NumberKey(*twin.record.type, twin.number, twin.office),
           *twin.office, NowMs());
}

}  // namespace symbolon::office
