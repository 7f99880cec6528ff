#pragma once
// The keys for which partners encrypt their notices. They are random, and sealed in the vault. Only a vault of an earlier
// release begins with the key that its own key derives, so that its card stays valid.

#include <absl/status/statusor.h>

#include <set>
#include <string>
#include <vector>

#include "office/model/notice.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct NoticeKey {
  Secret<32> seed{};
  uint64_t until_ms = UINT64_MAX;   // A replaced key is deleted at this time.
  std::set<std::string> used_by{};  // These partners have shown that they have its card.
};

// Deletes the keys whose overlap is over, and returns the others, the current one first. Call it outside a transaction.
absl::StatusOr<std::vector<NoticeKey>> LiveNoticeKeys(Vault& vault, uint64_t now_ms);
// Makes a new current key, and logs that. No earlier key outlasts the overlap. Partners then need a new card.
// Whoever has the vault's key can read the new one, so re-keying calls this last.
absl::Status ReplaceNoticeKey(Vault& vault, uint64_t now_ms, uint64_t overlap_days = kNoticeKeyOverlapDays);
// Stores a key that is still derived, so that it outlasts the vault's key. Re-keying calls this first.
absl::Status KeepNoticeKeys(Vault& vault);
// Is a step of the transaction that makes a vault.
absl::Status MakeFirstNoticeKey(Database& database, const VaultKey& key);
absl::Status NoteNoticeKeyUsed(Vault& vault, const NoticeKey& used, const std::string& partner);

// These keep the time at which a notice last came for a key that the vault lacks. It is 0 at first.
absl::Status NoteMisaddressedNotice(Vault& vault, uint64_t now_ms);
absl::StatusOr<uint64_t> LastMisaddressedNoticeMs(Vault& vault);

}  // namespace symbolon::office
