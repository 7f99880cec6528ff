#include "office/vault/vault_storage.h"

#include <fmt/format.h>

#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/maintenance/upgrade.h"
#include "office/vault/search/people_index.h"
#include "office/vault/staff/staff.h"
#include "office/vault/vault.h"
#include "office/vault/vault_format.h"

namespace symbolon::office {

absl::StatusOr<Bytes> VaultStorage::SealedSetting(std::string_view name, VaultKey::Sealed what) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> sealed, Settings(database_).Get(name));
  if (!sealed) return Bytes();
  std::optional<Bytes> plain = vault_.key().Unseal(what, 0, *sealed);
  if (plain) return *std::move(plain);
  return absl::DataLossError(
      fmt::format("{}: its {} was damaged or changed: restore a backup", database_.file(), name));
}

absl::Status VaultStorage::SetSealedSetting(std::string_view name, VaultKey::Sealed what, ByteView plain) {
  return plain.empty() ? Settings(database_).Remove(name)
                       : Settings(database_).Set(name, vault_.key().Seal(what, 0, plain));
}

absl::Status VaultStorage::BeginSharing() {
  ASSIGN_OR_RETURN(const uint64_t format, database_.Format());
  if (format == kSharedFormat) return absl::OkStatus();
  RETURN_IF_ERROR(BeginRuns([](uint64_t) {}).status());
  RETURN_IF_ERROR(database_.SetFormat(kSharedFormat));
  RETURN_IF_ERROR(Staff(vault_).MoveToTable());
  return CompleteLogIndex(vault_);
}

absl::StatusOr<bool> VaultStorage::BeginRuns(const std::function<void(uint64_t)>& on_rebuilding) {
  constexpr uint64_t kRecordsIndexedAtOnce = 32'768;
  ASSIGN_OR_RETURN(const bool begins, index_.BeginRuns());
  if (!begins) return false;
  ASSIGN_OR_RETURN(const RecordId end, vault_.records().NextId());
  on_rebuilding(end - kFirstRecord);
  for (RecordId first = kFirstRecord; first < end; first += kRecordsIndexedAtOnce) {
    ASSIGN_OR_RETURN(const std::vector<IndexedRecord> records,
                     vault_.search().KeysBetween(first, kRecordsIndexedAtOnce));
    RETURN_IF_ERROR(index_.Add(records));
  }
  RETURN_IF_ERROR(PeopleIndex(vault_).NoteIndexedBelow(end));
  return true;
}

absl::Status VaultStorage::NoteDuplicates(uint64_t number_key, OfficeId office, const HeldRecord& twin) {
  ASSIGN_OR_RETURN(
      const std::vector<uint64_t> made,
      database_.Integers(
          "INSERT INTO twins (one, other, time) VALUES (?, ?, ?) ON CONFLICT DO NOTHING RETURNING id",
          number_key, vault_.search().NumberKey(*twin.record.type, twin.number, twin.office), NowMs()));
  if (made.empty() || (office == kWholeAgency && *twin.office == kWholeAgency)) return absl::OkStatus();
  return database_.Run("INSERT INTO assigned VALUES (?1, 1, ?2), (?1, 1, ?3) ON CONFLICT DO NOTHING", made[0],
                       office, twin.office);
}

}  // namespace symbolon::office
