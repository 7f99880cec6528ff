// Files records under other numbers and offices (filings.h). Each change is one transaction, together with its audit
// event.
#pragma once

#include <vector>

#include "office/rules/plan.h"
#include "office/vault/records/filings.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {

// The class is cheap to make. It needs the vault's writer, so only the executor can use it.
class Refiler {
 public:
  Refiler(VaultWithSearch& vault, RecordWriter& writer);

  // These give records new register numbers, and transfer records to another office.
  absl::Status Renumber(const RenumberPlan& plan);
  absl::Status HandOver(const HandOverPlan& plan);

  // Destroys the register numbers of erased versions, except for their keyed hashes. Forget and TakeOver run within
  // the caller's transaction.
  absl::Status Forget(const std::vector<RecordId>& versions);
  // Repeats the renumberings of a merged vault, after its records were copied.
  absl::Status TakeOver(VaultWithSearch& source, const MergedVault& merged);

 private:
  // Increments the vault's change counter (kRefilings), and upgrades the vault's format so that older releases refuse
  // it.
  absl::Status CountChange();
  absl::Status Commit(Transaction& transaction, const AuditEvent& event);
  // Stores a record's new register number. `office` defaults to the record's current office.
  absl::Status File(const Filing& filing, std::optional<OfficeId> office);
  absl::Status AddNumber(RecordId id, ByteView number);
  // Replaces the hashed number by which a version is found, and stores the old hash as a former number.
  absl::Status SetKey(RecordId id, uint64_t key);
  absl::Status SetOwner(const std::vector<RecordId>& versions, OfficeId from, OfficeId to);
  absl::Status MoveTasks(const HandOverPlan& plan);

  VaultWithSearch& vault_;
  RecordWriter& writer_;
  Database& database_;
  Filings filings_;
  std::vector<IndexedRecord> new_keys_;
};

}  // namespace symbolon::office
