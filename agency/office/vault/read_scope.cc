#include "office/vault/read_scope.h"

#include "office/vault/vault.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {

ReadScope::ReadScope(Vault& vault, CodePlace place) : ReadScope(vault.storage().database(), place) {}

}  // namespace symbolon::office
