#include "office/vault/notices/notice_keys.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/vault_format.h"

namespace symbolon::office {
namespace {

constexpr char kNoticeKeysSetting[] = "notice keys", kMisaddressedSetting[] = "misaddressed notice";

absl::StatusOr<std::vector<NoticeKey>> ReadNoticeKeys(VaultWithRecords& vault) {
  ASSIGN_OR_RETURN(Bytes plain,
                   vault.storage().SealedSetting(kNoticeKeysSetting, VaultKey::Sealed::kNoticeKeys));
  const WipeOnExit wipe(plain);
  Reader in(plain, "notice keys");
  std::vector<NoticeKey> keys;
  if (plain.empty()) {
    keys.push_back({vault.key().NoticeSeed()});
    return keys;
  }
  keys.resize(in.U64("count"));
  for (NoticeKey& key : keys) {
    std::ranges::copy(in.Vec32("seed", key.seed.size(), key.seed.size()), key.seed.data());
    key.until_ms = in.U64("until");
    key.used_by = absl::StrSplit(std::string(in.Vec32("partners", 0, plain.size())), ' ', absl::SkipEmpty());
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return keys;
}

absl::Status WriteNoticeKeys(Database& database, const VaultKey& vault_key,
                             const std::vector<NoticeKey>& keys) {
  Writer out;
  out.U64(keys.size());
  for (const NoticeKey& key : keys)
    out.Vec32(key.seed.view()).U64(key.until_ms).Vec32(absl::StrJoin(key.used_by, " "));
  Bytes plain = out.Take();
  const WipeOnExit wipe(plain);
  return Settings(database).Set(kNoticeKeysSetting, vault_key.Seal(VaultKey::Sealed::kNoticeKeys, 0, plain));
}

absl::Status ChangeNoticeKeys(VaultWithRecords& vault,
                              const std::function<void(std::vector<NoticeKey>&)>& change) {
  Database& database = vault.storage().database();
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(std::vector<NoticeKey> keys, ReadNoticeKeys(vault));
  change(keys);
  // Older releases would go on with the derived key.
  if (keys[0].seed.view() != vault.key().NoticeSeed().view()) RETURN_IF_ERROR(RefuseOlderPrograms(database));
  RETURN_IF_ERROR(WriteNoticeKeys(database, vault.key(), keys));
  return transaction.Commit();
}

}  // namespace

absl::StatusOr<std::vector<NoticeKey>> LiveNoticeKeys(VaultWithRecords& vault, uint64_t now_ms) {
  const auto has_ended = [&](const NoticeKey& key) { return key.until_ms <= now_ms; };
  ASSIGN_OR_RETURN(std::vector<NoticeKey> keys, ReadNoticeKeys(vault));
  if (std::erase_if(keys, has_ended) == 0) return keys;
  RETURN_IF_ERROR(ChangeNoticeKeys(vault, [&](auto& stored) { std::erase_if(stored, has_ended); }));
  RETURN_IF_ERROR(vault.storage().database().PurgeDeleted());
  return keys;
}

absl::Status ReplaceNoticeKey(VaultWithRecords& vault, uint64_t now_ms, uint64_t overlap_days) {
  RETURN_IF_ERROR(CheckIsStateWide(vault.log().actor()));
  // Without an overlap, a server whose clock is behind must not keep the keys either.
  const uint64_t end_ms = overlap_days == 0 ? 0 : now_ms + overlap_days * 86'400'000;
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  RETURN_IF_ERROR(ChangeNoticeKeys(vault, [&](std::vector<NoticeKey>& keys) {
    for (NoticeKey& key : keys) key.until_ms = std::min(key.until_ms, end_ms);
    keys.insert(keys.begin(), NoticeKey{Secret<32>::Random()});
  }));
  RETURN_IF_ERROR(vault.log().Add(
      {Act::kSetPartner, {}, fmt::format("own key replaced; overlap of {} days", overlap_days)}));
  return transaction.Commit();
}

absl::Status KeepNoticeKeys(VaultWithRecords& vault) {
  return ChangeNoticeKeys(vault, [](const auto&) {});
}

absl::Status MakeFirstNoticeKey(Database& database, const VaultKey& key) {
  std::vector<NoticeKey> keys;
  keys.push_back({Secret<32>::Random()});
  return WriteNoticeKeys(database, key, keys);
}

absl::Status NoteNoticeKeyUsed(VaultWithRecords& vault, const NoticeKey& used, const std::string& partner) {
  return ChangeNoticeKeys(vault, [&](std::vector<NoticeKey>& keys) {
    for (NoticeKey& key : keys) {
      if (key.seed.view() == used.seed.view()) key.used_by.insert(partner);
    }
  });
}

absl::Status NoteMisaddressedNotice(VaultWithRecords& vault, uint64_t now_ms) {
  return Settings(vault.storage().database()).Set(kMisaddressedSetting, now_ms);
}

absl::StatusOr<uint64_t> LastMisaddressedNoticeMs(VaultWithRecords& vault) {
  ASSIGN_OR_RETURN(const auto time_ms, Settings(vault.storage().database()).Number(kMisaddressedSetting));
  return time_ms.value_or(0);
}

}  // namespace symbolon::office
