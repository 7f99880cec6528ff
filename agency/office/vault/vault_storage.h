#pragma once
// Gives the classes of this folder the raw tables of a vault. No other folder may include this header
// (tests/architecture/vault_test.py), so Vault::storage is of no use there.

#include <absl/status/statusor.h>

#include <functional>
#include <set>
#include <string>

#include "office/vault/database/database.h"
#include "office/vault/records/filings.h"
#include "office/vault/search/record_index.h"
#include "office/vault/vault_key.h"

namespace symbolon::office {

class Vault;

class VaultStorage {
 public:
  VaultStorage(Vault& vault, Database& database) : vault_(vault), database_(database), index_(database) {}

  Database& database() { return database_; }
  RecordIndex& index() { return index_; }
  Filings::Cache& filings() { return filings_; }
  // These two functions read and write an encrypted setting. An empty value means that the setting is absent.
  absl::StatusOr<Bytes> SealedSetting(std::string_view name, VaultKey::Sealed what);
  absl::Status SetSealedSetting(std::string_view name, VaultKey::Sealed what, ByteView plain);

  // The following functions need a transaction.

  // Converts the vault to kSharedFormat, unless it has that format.
  absl::Status BeginSharing();
  // Rebuilds the indexes as sorted runs. Returns false if the vault has runs already, or needs none.
  absl::StatusOr<bool> BeginRuns(const std::function<void(uint64_t)>& on_rebuilding);
  // Adds a pair of possible duplicates to the task lists of their offices.
  absl::Status NoteDuplicates(uint64_t number_key, OfficeId office, const HeldRecord& twin);

  // If this pointer is set, RecoveryNotes::HasEnded reports a register number as revoked or erased only if its hash
  // is in the set.
  const std::set<uint64_t>*& ended_numbers_filter() { return ended_numbers_filter_; }

 private:
  const std::set<uint64_t>* ended_numbers_filter_ = nullptr;
  Vault& vault_;
  Database& database_;
  RecordIndex index_;
  Filings::Cache filings_;
};

}  // namespace symbolon::office
