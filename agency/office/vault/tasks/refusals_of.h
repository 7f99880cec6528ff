#pragma once
// Gives code outside the vault its refusals, on the vault's own connection. TaskLists has another one.

#include "office/vault/base/vault_base.h"
#include "office/vault/tasks/refusal_store.h"

namespace symbolon::office {

RefusalStore RefusalsOf(VaultBase& vault);

}  // namespace symbolon::office
