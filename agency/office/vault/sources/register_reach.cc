#include "office/vault/sources/register_reach.h"

#include "base/status_macros.h"
#include "office/vault/staff/offices.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {

absl::StatusOr<bool> RegisterReaches(Vault& vault, OfficeId owner) {
  ASSIGN_OR_RETURN(const auto predecessors, vault.storage().database().Integers<OfficeId>(
                                                "SELECT former FROM predecessors WHERE office = ?", owner));
  for (const OfficeId former : predecessors) {
    ASSIGN_OR_RETURN(const bool is_within, Offices(vault).IsWithin(former, vault.log().office()));
    if (is_within) return true;
  }
  return owner == vault.log().office();
}

}  // namespace symbolon::office
