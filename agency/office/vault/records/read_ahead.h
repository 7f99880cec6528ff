#pragma once
// Prefetches the vault's data that an operation is about to read, so that PostgreSQL answers all the queries in one
// round trip (Database::Expect). Use it within a ReadScope. On SQLite it does nothing.

#include <span>

#include "office/vault/database/read_scope.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

class ReadAhead {
 public:
  explicit ReadAhead(VaultWithRecords& vault);

  // Prefetches what VaultWithRecords::Reload reads.
  void VaultState();
  // Prefetches what a program reads after taking the lock that lets it sign and change records.
  void Turn();
  // Prefetches the changes that the ledger and the status lists still lack.
  void Outbox();
  // Prefetches what appending a line to the log reads.
  void LogHead();
  // Prefetches what storing this batch reads.
  void Batch(const VaultBatch& batch);
  // These prefetch the index entries for a number key (the keyed hash of a register number), and for a record's
  // person.
  void Number(uint64_t key);
  void Person(const identity::Record& record);
  // Prefetches the content of a version, and whether it has a successor.
  void Content(RecordId id);
  // Prefetches the content, the state and the owner of a version.
  void Version(RecordId id);
  // Prefetches the version that has an attestation, and whether that is suspended.
  void Attestation(AttestationNumber attestation);
  // These prefetch all that a certificate, or a view for a clerk, needs of these versions.
  void Certificates(std::span<const RecordId> ids);
  void Views(std::span<const RecordId> ids);
  // Prefetches an office, by its id or its code.
  void OfficeWith(OfficeId id);
  void OfficeWith(const std::string& code);
  // Prefetches whether a record with this number key was revoked or erased.
  void EndedNumber(uint64_t key);
  // Prefetches what may keep an imported row with this number key from being published: the blocks that were set
  // after a data loss, and the questions that a clerk must decide.
  void Obstacles(uint64_t key);
  // Prefetches the state, the owner and the receipt of a version.
  void Report(RecordId id);

 private:
  VaultWithRecords& vault_;
  Database& database_;
  Settings settings_{database_};
};

}  // namespace symbolon::office
