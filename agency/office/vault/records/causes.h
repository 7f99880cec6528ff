#pragma once
// Stores the causes of each record's suspension. A record can have several causes, which all its versions share. The
// causes determine whether the record's newest attestation (its hash on the ledger) is suspended. Causes and status
// change in one transaction.

#include <absl/status/statusor.h>

#include <vector>

#include "office/model/cause.h"
#include "office/model/version.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

// Returns the causes of the record to which version `id` belongs. Revoking a record does not remove its causes.
absl::StatusOr<Suspension> SuspensionOf(VaultWithRecords& vault, RecordId id);
// Returns the newest version of each record with this cause, from any source.
absl::StatusOr<std::vector<RecordId>> SuspendedBy(VaultWithRecords& vault, const Cause& cause);
// Returns the record's newest version that is on the ledger. If the record has only one version, returns that
// version.
absl::StatusOr<Version> LastAttestedVersion(VaultWithRecords& vault, RecordId id);

// The following are for the vault's own classes, and need a transaction. StoreCauses replaces the record's causes.
absl::Status StoreCauses(VaultWithRecords& vault, RecordIdentity record, const Suspension& suspension);
// Deletes the source names and case references (Cause::source) from the causes of an erased record. A record that has
// merely expired keeps them, because they are needed to lift its causes individually.
absl::Status EraseCauseSources(Database& database, RecordIdentity record);
// Copies each Cause::source from `source`, a vault that is being merged into `vault`. Adds `offset` to the record ids.
absl::Status TakeOverCauseSources(VaultWithRecords& vault, VaultWithRecords& source, uint64_t offset);
// Stores the status of an attestation, and queues it for the ledger.
absl::Status QueueStatus(Database& database, AttestationNumber attestation, bool suspended);
// These take one attestation, and all attestations, out of that queue.
absl::Status DequeueStatus(Database& database, AttestationNumber attestation);
absl::Status DequeueAllStatuses(Database& database);
// Adds a death to the causes of a record that is being merged into this vault.
absl::Status AddMergedDeathCause(Database& database, RecordIdentity record, uint64_t notice);
// Deletes the causes of the new records in a batch that is withdrawn.
absl::Status RemoveCausesOfBatch(Database& database, RecordId first, uint64_t count);
// Adds Cause::kRestore to every record that has a cause. A restore may have lost further causes, so only a clerk may
// reinstate these records.
absl::Status AddRestoreCause(Database& database);
// This setting exists after RetireFormerCauses.
inline constexpr char kFormerCausesRetired[] = "former causes retired";
// Deletes the causes stored in the format of releases before 0.4.0, and locks those releases out of the vault. Call it
// with any change that those releases would misread.
absl::Status RetireFormerCauses(Database& database);

}  // namespace symbolon::office
