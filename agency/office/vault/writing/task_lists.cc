#include "office/vault/writing/task_lists.h"

#include "base/status_macros.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/writing/expired_items.h"

namespace symbolon::office {

absl::StatusOr<TaskLists> TaskLists::Open(VaultBase& vault, uint64_t now_ms) {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, vault.storage().Connect());
  TaskLists lists(std::move(database), vault.key());
  ASSIGN_OR_RETURN(Transaction transaction, lists.Begin());
  RETURN_IF_ERROR(RemoveExpiredItems(*lists.database_, vault.key(), now_ms));
  RETURN_IF_ERROR(transaction.Commit());
  return lists;
}

absl::StatusOr<bool> TaskLists::HasLapsed(uint64_t request) {
  return HasLapseNote(*database_, request);
}

absl::Status TaskLists::ForgetLapse(uint64_t request) {
  return RemoveLapseNote(*database_, request);
}

absl::StatusOr<std::optional<uint64_t>> TaskLists::LastBackUpMs() {
  return Settings(*database_).Number("backup");
}

}  // namespace symbolon::office
