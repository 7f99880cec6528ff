#include "office/vault/database/read_scope.h"

#include "office/vault/vault.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {

ReadScope::ReadScope(Vault& vault) : ReadScope(vault.storage().database()) {}

}  // namespace symbolon::office
