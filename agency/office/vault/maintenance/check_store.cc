#include "office/vault/maintenance/check_store.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"

namespace symbolon::office {
namespace {

constexpr char kCheckPosition[] = "records checked below", kWithoutCards[] = "no cards up to batch";
// Release 0.5.0 stores an empty value under the same name.
constexpr char kAllSealsRead[] = "flags";

std::string SealsReadSetting(Vault& vault) {
  return fmt::format("seals read {}", vault.log().office());
}

std::string FlaggedSetting(Vault& vault, std::string_view event) {
  return fmt::format("sealed event {}", vault.key().NumberHash(fmt::format("sealed event:{}", event)));
}

// The first key's hash outlasts a re-keying.
std::string UnknownStatusSetting(Vault& vault, std::string_view event) {
  return fmt::format("unknown status {}",
                     vault.key().first().NumberHash(fmt::format("unknown status:{}", event)));
}

}  // namespace

CheckStore::CheckStore(Vault& vault) : vault_(vault), database_(vault.storage().database()) {}

absl::StatusOr<std::optional<uint64_t>> CheckStore::Position() {
  return Settings(database_).Number(kCheckPosition);
}

absl::Status CheckStore::SetPosition(RecordId next) {
  return Settings(database_).Set(kCheckPosition, next.value());
}

absl::Status CheckStore::ClearPosition() {
  return Settings(database_).Remove(kCheckPosition);
}

absl::StatusOr<RecordId> CheckStore::LastBatchWithoutCards() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> first, Settings(database_).Number(kWithoutCards));
  return RecordId(first.value_or(0));
}

absl::Status CheckStore::NoteBatchWithoutCards(RecordId first) {
  return Settings(database_).Set(kWithoutCards, first.value());
}

absl::StatusOr<SealsRead> CheckStore::WhichSealsWereRead() {
  ASSIGN_OR_RETURN(const std::optional<Bytes> value, Settings(database_).Get(SealsReadSetting(vault_)));
  if (!value) return SealsRead::kNone;
  return *value == kAllSealsRead ? SealsRead::kAll : SealsRead::kByActions;
}

absl::Status CheckStore::NoteSealsRead() {
  return Settings(database_).Set(SealsReadSetting(vault_), kAllSealsRead);
}

absl::StatusOr<std::optional<uint64_t>> CheckStore::RestrictionsWhenFlagged(std::string_view event) {
  return Settings(database_).Number(FlaggedSetting(vault_, event));
}

absl::Status CheckStore::NoteFlagged(std::string_view event, uint64_t restrictions) {
  return Settings(database_).Set(FlaggedSetting(vault_, event), restrictions);
}

absl::StatusOr<std::string> CheckStore::UnknownStatusOf(std::string_view event) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> status,
                   Settings(database_).Get(UnknownStatusSetting(vault_, event)));
  return status.value_or("");
}

absl::Status CheckStore::NoteUnknownStatus(std::string_view event, std::string_view status) {
  const std::string name = UnknownStatusSetting(vault_, event);
  return status.empty() ? Settings(database_).Remove(name) : Settings(database_).Set(name, status);
}

absl::StatusOr<std::vector<VersionOutline>> CheckStore::Versions(RecordId first, RecordId end) {
  ASSIGN_OR_RETURN(
      Statement get,
      database_.UseWith(
          "SELECT id, number, CASE WHEN standing = 0 THEN 0 ELSE coalesce((SELECT 0 FROM records WHERE "
          "replaces = old.id AND number + 0 = old.number LIMIT 1), 1) END, CASE WHEN replaces IS NOT NULL "
          "THEN sealed END FROM records AS old WHERE id >= ?1 AND id < ?2",
          first, end));
  for (std::vector<VersionOutline> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all.push_back({RecordId(get.Integer(0)), get.Integer(1), get.Integer(2) != 0});
    if (get.IsNull(3)) continue;
    ASSIGN_OR_RETURN(const HeldRecord held, vault_.records().Unsealed(all.back().id, get.Blob(3)));
    all.back().was_corrected_by_hand = held.by_hand.has_value();
  }
}

absl::StatusOr<std::vector<uint64_t>> CheckStore::FormerNumberKeys(RecordId version) {
  return database_.Integers("SELECT number FROM former_numbers WHERE id = ?", version);
}

absl::StatusOr<std::vector<RecordId>> CheckStore::WithCausesFrom(const MergedVault& merged) {
  return database_.Integers<RecordId>("SELECT record FROM causes WHERE record > ?", merged.offset);
}

}  // namespace symbolon::office
