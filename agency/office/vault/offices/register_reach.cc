#include "office/vault/offices/register_reach.h"

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/offices/offices.h"

namespace symbolon::office {

absl::StatusOr<bool> RegisterReaches(VaultWithLog& vault, OfficeId owner) {
  ASSIGN_OR_RETURN(const auto predecessors, vault.storage().database().Integers<OfficeId>(
                                                "SELECT former FROM predecessors WHERE office = ?", owner));
  for (const OfficeId former : predecessors) {
    ASSIGN_OR_RETURN(const bool is_within, Offices(vault).IsWithin(former, vault.log().office()));
    if (is_within) return true;
  }
  return owner == vault.log().office();
}

}  // namespace symbolon::office
