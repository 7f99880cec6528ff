#pragma once
// Names the keys that a step is about to read, so that PostgreSQL answers them in one round trip (Database::Expect).
// Use it within a ReadScope. On SQLite it does nothing.

#include <span>

#include "office/vault/database/read_scope.h"
#include "office/vault/vault.h"

namespace symbolon::office {

class ReadAhead {
 public:
  explicit ReadAhead(Vault& vault);

  // Names what Vault::Reload reads.
  void VaultState();
  // Names what a program reads when it has got the turn to sign.
  void Turn();
  // Names the changes that the ledger and the status lists still lack.
  void Outbox();
  // Names what decides whether this actor needs an approval.
  void Permission(const Actor& actor);
  // Names what appending a line to the log reads.
  void LogHead();
  // Names what storing this batch reads.
  void Batch(const VaultBatch& batch);
  // Names the index entries of a register number's key, and of a record's person.
  void Number(uint64_t key);
  void Person(const identity::Record& record);
  // Names the content of a version, and whether it has a successor.
  void Content(RecordId id);
  // Names the content, the state and the owner of a version.
  void Version(RecordId id);
  // Names the version that has an attestation, and whether that is suspended.
  void Attestation(AttestationNumber attestation);
  // Names all that a certificate, or a view for a clerk, needs of these versions.
  void Certificates(std::span<const RecordId> ids);
  void Views(std::span<const RecordId> ids);

 private:
  Vault& vault_;
  Database& database_;
  Settings settings_{database_};
};

}  // namespace symbolon::office
