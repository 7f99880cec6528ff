#pragma once
// Gives the classes of the vault its raw tables. No other folder may include this header (tests/architecture/vault_test.py),
// so VaultBase::storage is of no use there.

#include <absl/status/statusor.h>

#include <memory>
#include <string_view>

#include "office/vault/base/vault_key.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultStorage {
 public:
  VaultStorage(Database& database, const VaultKey& key) : database_(database), key_(key) {}

  Database& database() { return database_; }
  // Opens another connection, for a store whose transactions are independent of those of the vault.
  absl::StatusOr<std::unique_ptr<Database>> Connect() const;
  // These two functions read and write an encrypted setting. An empty value means that the setting is absent.
  absl::StatusOr<Bytes> SealedSetting(std::string_view name, VaultKey::Sealed what);
  absl::Status SetSealedSetting(std::string_view name, VaultKey::Sealed what, ByteView plain);

 private:
  Database& database_;
  const VaultKey& key_;
};

}  // namespace symbolon::office
