#include "office/vault/base/vault_base.h"

#include <utility>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {

VaultBase::VaultBase(std::unique_ptr<Database> database, VaultKey key)
    : database_(std::move(database)),
      key_(std::move(key)),
      storage_(std::make_unique<VaultStorage>(*database_, key_)) {
  database_->BindKey(key_.Mark());
}

VaultBase::~VaultBase() = default;

absl::Status VaultBase::InOneCommit(const std::function<void()>& work) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  work();
  return transaction.Commit();
}

}  // namespace symbolon::office
