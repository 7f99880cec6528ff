#pragma once
// Manages the keys to which partner agencies encrypt notices (reports of a death, birth or marriage). Partners get
// the public key in an "address card". The keys are random, and stored encrypted. Only a vault from an earlier
// release starts with a key derived from the vault's key, so that its existing address card stays valid.

#include <absl/status/statusor.h>

#include <set>
#include <string>
#include <vector>

#include "office/model/notice.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

struct NoticeKey {
  Secret<32> seed{};
  uint64_t until_ms = UINT64_MAX;   // A replaced key is deleted at this time.
  std::set<std::string> used_by{};  // the partners that are known to have this key's address card
};

// Deletes the replaced keys that have expired, and returns the rest, the current key first. Call it outside a
// transaction.
absl::StatusOr<std::vector<NoticeKey>> LiveNoticeKeys(VaultWithRecords& vault, uint64_t now_ms);
// Makes a new current key, and logs the replacement. Earlier keys work for at most `overlap_days`, and then partners
// need a new address card. When the vault's key is replaced ("re-keying"), call this function last, so that the old
// vault key cannot decrypt the new notice key.
absl::Status ReplaceNoticeKey(VaultWithRecords& vault, uint64_t now_ms,
                              uint64_t overlap_days = kNoticeKeyOverlapDays);
// If the notice key is still derived from the vault's key, stores the notice key so that re-keying does not change it.
// Call this function before re-keying.
absl::Status KeepNoticeKeys(VaultWithRecords& vault);
// Call this within the transaction that creates a vault.
absl::Status MakeFirstNoticeKey(Database& database, const VaultKey& key);
// Adds `partner` to the `used_by` of the stored key `used`.
absl::Status NoteNoticeKeyUsed(VaultWithRecords& vault, const NoticeKey& used, const std::string& partner);

// These write and read the time at which a notice last came for a key that the vault lacks. It is 0 at first.
absl::Status NoteMisaddressedNotice(VaultWithRecords& vault, uint64_t now_ms);
absl::StatusOr<uint64_t> LastMisaddressedNoticeMs(VaultWithRecords& vault);

}  // namespace symbolon::office
