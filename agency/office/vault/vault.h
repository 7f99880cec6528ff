#pragma once
// The vault of an office, or of a whole state: one database with every attested record and its secret. Whoever has the vault
// and its key can show every attribute of every record, so both stay with their owner.
//
// A Vault is one connection, and is not thread-safe. Several processes may use the same vault at once.
//
// It has three layers: database and key, the stores, and what works across stores. docs/design/architecture.md gives the order
// of their folders. A store takes VaultWithLog, VaultWithRecords or VaultWithSearch, and so cannot call what lies above it.
// Its SQL could name any table. So each table has one owner, and tests/architecture/vault_tables.py lists who else may use it.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>
#include <string>

#include "office/model/write_permit.h"
#include "office/vault/outbox/ledger_outbox.h"
#include "office/vault/recovery/vault_backups.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/sources/register_notes.h"

namespace symbolon::office {

class RecordWriter;

class Vault : public VaultWithSearch {
 public:
  // Opens a vault and brings its tables up to date. Fails with NotFound if there is none, unless `create` is set.
  // It acts for `actor` wherever no OfficeLog::As names another. Pooled vaults have none.
  static absl::StatusOr<std::unique_ptr<Vault>> Open(const std::string& place, const Opener& opener,
                                                     bool create, Actor actor = {});
  // Neither checks nor reads anything. Migrations need this for a database that Open refuses.
  Vault(std::unique_ptr<Database> database, VaultKey key);
  ~Vault();

  LedgerOutbox outbox() { return LedgerOutbox(*this); }
  RegisterNotes register_notes() { return RegisterNotes(*this); }
  VaultBackups backups() { return VaultBackups(*this); }
  RecordWriter& writer(const WritePermit& permit);

  // Makes an idle vault as good as a newly opened one, except that the log keeps its author. It fails if the vault was
  // replaced, restored, migrated or given another lock or network, or cannot be reached. Open a new one then.
  absl::Status Refresh();

 private:
  absl::Status Upgrade(class UpgradeProgress& progress, bool lacks_additions);
  absl::Status CheckNotRestored();

  std::optional<OfficeLog::As> opened_for_;
  std::unique_ptr<RecordWriter> writer_;
  // CheckNotRestored last saw these two.
  Bytes identity_;
  uint64_t last_line_ = 0;
};

// Tells whether a vault that is kept open is still of use. It refreshes a file, and checks only the key on a server.
bool IsStillUsable(Vault& vault);

}  // namespace symbolon::office
