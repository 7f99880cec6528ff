#include "office/vault/base/vault_storage.h"

#include <fmt/format.h>

#include <utility>

#include "base/status_macros.h"

namespace symbolon::office {

absl::StatusOr<Bytes> VaultStorage::SealedSetting(std::string_view name, VaultKey::Sealed what) {
  ASSIGN_OR_RETURN(const std::optional<Bytes> sealed, Settings(database_).Get(name));
  if (!sealed) return Bytes();
  std::optional<Bytes> plain = key_.Unseal(what, 0, *sealed);
  if (plain) return *std::move(plain);
  return absl::DataLossError(
      fmt::format("{}: its {} was damaged or changed: restore a backup", database_.file(), name));
}

absl::Status VaultStorage::SetSealedSetting(std::string_view name, VaultKey::Sealed what, ByteView plain) {
  return plain.empty() ? Settings(database_).Remove(name)
                       : Settings(database_).Set(name, key_.Seal(what, 0, plain));
}

absl::StatusOr<std::unique_ptr<Database>> VaultStorage::Connect() const {
  ASSIGN_OR_RETURN(std::unique_ptr<Database> database, database_.Connect());
  database->BindKey(key_.Mark());
  return database;
}

}  // namespace symbolon::office
