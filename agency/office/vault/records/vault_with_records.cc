#include "office/vault/records/vault_with_records.h"

#include "base/status_macros.h"
#include "office/vault/offices/offices.h"

namespace symbolon::office {

absl::Status VaultWithRecords::Reload() {
  ASSIGN_OR_RETURN(const OfficePolicy policy, Offices(*this).Policy());
  hashes_.set_local_types(policy.local_types);
  RETURN_IF_ERROR(Filings(*this).Reload());
  RETURN_IF_ERROR(ReadMergedVaults(*database_, key_, merged_));
  RETURN_IF_ERROR(network_.ReadMoves());
  for (MergedVault& merged : merged_)
    merged.is_of_predecessor = merged.number <= network_.last_move().merged_before;
  return absl::OkStatus();
}

}  // namespace symbolon::office
