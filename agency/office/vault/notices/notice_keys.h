#pragma once
// The keys for which partners encrypt their notices. They are random, and stored encrypted. Only a vault of an earlier
// release begins with a key derived from the vault's key, so that the address card which partners have stays valid.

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
// Makes a new current key, and logs that. Earlier keys work for at most `overlap_days`. Partners then need a new card.
// Whoever has the vault's key can read the new one, so re-keying calls this last.
absl::Status ReplaceNoticeKey(Vault& vault, uint64_t now_ms, uint64_t overlap_days = kNoticeKeyOverlapDays);
// Stores a notice key that is still derived from the vault's key, so that it survives re-keying, which calls this first.
absl::Status KeepNoticeKeys(Vault& vault);
// Call this within the transaction that creates a vault.
absl::Status MakeFirstNoticeKey(Database& database, const VaultKey& key);
absl::Status NoteNoticeKeyUsed(Vault& vault, const NoticeKey& used, const std::string& partner);

// These write and read the time at which a notice last came for a key that the vault lacks. It is 0 at first.
absl::Status NoteMisaddressedNotice(Vault& vault, uint64_t now_ms);
absl::StatusOr<uint64_t> LastMisaddressedNoticeMs(Vault& vault);

}  // namespace symbolon::office
