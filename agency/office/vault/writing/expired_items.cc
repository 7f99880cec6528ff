#include "office/vault/writing/expired_items.h"

#include "base/status_macros.h"
#include "office/vault/approvals/request_endings.h"
#include "office/vault/cases/cases.h"
#include "office/vault/log/activity.h"
#include "office/vault/notices/notice_upkeep.h"
#include "office/vault/staff/drafts.h"
#include "office/vault/tasks/pair_store.h"
#include "office/vault/tasks/refusal_store.h"

namespace symbolon::office {

absl::Status RemoveExpiredItems(Database& database, const VaultKey& key, uint64_t now_ms) {
  RETURN_IF_ERROR(RefusalStore(database, key).RemoveExpired(now_ms));
  RETURN_IF_ERROR(RemoveExpiredLapseNotes(database, now_ms));
  RETURN_IF_ERROR(PairStore(database).RemoveExpired(now_ms));
  RETURN_IF_ERROR(RemoveExpiredActivity(database, now_ms));
  RETURN_IF_ERROR(NoticeUpkeep(database).DestroyExpiredContents(now_ms));
  RETURN_IF_ERROR(RemoveExpiredCases(database, now_ms));
  return DestroyExpiredDrafts(database, now_ms);
}

}  // namespace symbolon::office
