#include "office/vault/sources/lifted_grounds.h"

#include <fmt/format.h>

#include <cstdlib>

#include "base/status_macros.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {
namespace {

constexpr char kLiftedGround[] = "lifted ground";

std::string SettingOfLiftedGround(uint64_t publication, uint64_t record) {
  return fmt::format("{} {} {}", kLiftedGround, publication, record);
}

}  // namespace

absl::Status NoteLiftedGround(Database& database, uint64_t publication, RecordIdentity record,
                              Cause::Kind ground) {
  if (!OutlastsFinding(ground)) return absl::OkStatus();
  return Settings(database).Set(SettingOfLiftedGround(publication, record.value()), uint64_t{ground});
}

absl::StatusOr<Cause::Kind> LiftedGround(VaultWithRecords& vault, uint64_t publication, RecordId id) {
  ASSIGN_OR_RETURN(const RecordIdentity record, vault.records().IdentityOf(id));
  const std::string name = SettingOfLiftedGround(publication, record.value());
  ASSIGN_OR_RETURN(const std::optional<uint64_t> ground, Settings(vault.storage().database()).Number(name));
  return static_cast<Cause::Kind>(ground.value_or(Cause::kUnknown));
}

absl::Status TakeOverLiftedGrounds(Database& database, Database& source, const MergedVault& merged) {
  ASSIGN_OR_RETURN(const auto grounds, Settings(source).Numbers(kLiftedGround));
  for (const auto& [name, ground] : grounds) {
    char* rest = nullptr;
    const uint64_t publication = std::strtoull(name.c_str(), &rest, 10) + (merged.number << kMergedShift);
    const uint64_t record = std::strtoull(rest, nullptr, 10) + merged.offset;
    RETURN_IF_ERROR(Settings(database).Set(SettingOfLiftedGround(publication, record), ground));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
