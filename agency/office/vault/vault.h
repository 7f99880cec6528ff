#pragma once
// The vault of an office, or of a whole state: one database with every attested record and its secret. Whoever has the vault
// and its key can show every attribute of every record, so both stay with their owner.
//
// A Vault is one connection, and is not thread-safe. Several processes may use the same vault at once.

#include <absl/status/statusor.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "office/model/write_permit.h"
#include "office/vault/database/database.h"
#include "office/vault/log/office_log.h"
#include "office/vault/maintenance/merged_vault.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/outbox/vault_network.h"
#include "office/vault/records/version_reader.h"
#include "office/vault/recovery/vault_backups.h"
#include "office/vault/search/known_shapes.h"
#include "office/vault/search/record_search.h"
#include "office/vault/sources/register_notes.h"
#include "office/vault/vault_key.h"

namespace symbolon::office {

class RecordWriter;
class VaultStorage;

// Opens an SQLite file or a postgresql:// address. Fails with NotFound for a missing file, unless `create` is set.
absl::StatusOr<std::unique_ptr<Database>> OpenDatabase(const std::string& place, bool create);
// Returns the vault's key as it is stored.
absl::StatusOr<Bytes> LockOfVault(Database& database);
// Passes over a known key that has been replaced. Fails with `rekeying` during a re-keying, and until the opener has the new key.
absl::StatusOr<VaultKey> UnlockDatabase(Database& database, const Opener& opener);

class Vault {
 public:
  // Opens a vault and brings its tables up to date. Fails with NotFound if there is none, unless `create` is set.
  // It acts for `actor` wherever no OfficeLog::As names another. Pooled vaults have none.
  static absl::StatusOr<std::unique_ptr<Vault>> Open(const std::string& place, const Opener& opener,
                                                     bool create, Actor actor = {});
  // Neither checks nor reads anything. Migrations need this for a database that Open refuses.
  Vault(std::unique_ptr<Database> database, VaultKey key);
  ~Vault();

  VersionReader& records() { return records_; }
  RecordSearch& search() { return search_; }
  const RecordSearch& search() const { return search_; }
  KnownShapes& shapes() { return shapes_; }
  const KnownShapes& shapes() const { return shapes_; }
  LedgerOutbox& outbox() { return outbox_; }
  VaultNetwork& network() { return network_; }
  RegisterNotes& register_notes() { return register_notes_; }
  VaultBackups& backups() { return backups_; }
  OfficeLog& log() { return log_; }
  RecordWriter& writer(const WritePermit& permit);
  VaultStorage& storage() { return *storage_; }

  // Makes an idle vault as good as a newly opened one, except that the log keeps its author. It fails if the vault was
  // replaced, restored, migrated or given another lock or network, or cannot be reached. Open a new one then.
  absl::Status Refresh();
  // Reads again which numbers repeat, which vaults were merged, and the vault's network.
  absl::Status Reload();

  // Begins a transaction, so that several changes reach the disk together. They must erase nothing.
  absl::StatusOr<Transaction> Begin() { return Transaction::Begin(*database_); }
  absl::Status InOneCommit(const std::function<void()>& work);
  // Opens another connection, for the tables that others keep beside the records.
  absl::StatusOr<std::unique_ptr<Database>> Connect() const;
  // Database describes these three.
  absl::Status AwaitStandby() { return database_->AwaitStandby(); }
  absl::StatusOr<bool> TakeTurn(bool waits) { return database_->TakeTurn(waits); }
  void EndTurn() { database_->EndTurn(); }

  // These return the vaults that were merged into this one, and the read-only log of one of them.
  const std::vector<MergedVault>& merged() const { return merged_; }
  OfficeLog MergedLog(const MergedVault& merged);
  // Call this after a merge was rolled back. Reload reads those again that were committed.
  void ForgetMergesAfter(size_t count) {
    while (merged_.size() > count) merged_.pop_back();
  }
  bool is_on_server() const { return database_->is_server(); }
  const std::string& erasures_file() const { return erasures_file_; }
  const VaultKey& key() const { return key_; }
  const std::string& file() const { return database_->file(); }

 private:
  absl::Status Upgrade(class UpgradeProgress& progress, bool lacks_additions);
  absl::Status CheckNotRestored();

  std::unique_ptr<Database> database_;
  VaultKey key_;
  OfficeLog log_{*database_, key_};
  std::optional<OfficeLog::As> opened_for_;
  std::unique_ptr<VaultStorage> storage_;
  VersionReader records_{*this, *database_};
  RecordSearch search_;
  KnownShapes shapes_{*this, *database_};
  LedgerOutbox outbox_{*this, *database_};
  VaultNetwork network_{*database_};
  RegisterNotes register_notes_{*this, *database_};
  VaultBackups backups_{*this, *database_};
  std::unique_ptr<RecordWriter> writer_;
  std::vector<MergedVault> merged_;
  std::string erasures_file_;
  // CheckNotRestored last saw these two.
  Bytes identity_;
  uint64_t last_line_ = 0;
};

// Tells whether a vault that is kept open is still of use. It refreshes a file, and checks only the key on a server.
bool IsStillUsable(Vault& vault);

}  // namespace symbolon::office
