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

class Vault;

inline constexpr char kCauseSchema[] = R"(
CREATE TABLE IF NOT EXISTS causes (record INTEGER, kind INTEGER, notice INTEGER, is_lifted INTEGER NOT NULL,
                                   PRIMARY KEY (record, kind, notice)) WITHOUT ROWID;
CREATE INDEX IF NOT EXISTS cause_kinds ON causes (kind, notice);
)";

// Returns the causes of the record to which version `id` belongs. Revoking a record does not remove its causes.
absl::StatusOr<Suspension> SuspensionOf(Vault& vault, RecordId id);
// Returns the newest version of each record with this cause, from any source.
absl::StatusOr<std::vector<RecordId>> SuspendedBy(Vault& vault, const Cause& cause);
// Returns the record's newest version that is on the ledger. If the record has only one version, returns that
// version.
absl::StatusOr<Version> LastAttestedVersion(Vault& vault, RecordId id);

// The following are for the vault's own classes, and need a transaction. StoreCauses replaces the record's causes.
absl::Status StoreCauses(Vault& vault, RecordIdentity record, const Suspension& suspension);
// Deletes the source names and case references (Cause::source) from the causes of an erased record. A record that has
// merely expired keeps them, because they are needed to lift its causes individually.
absl::Status EraseCauseSources(Database& database, RecordIdentity record);
// Copies each Cause::source from `source`, a vault that is being merged into `vault`. Adds `offset` to the record ids.
absl::Status TakeOverCauseSources(Vault& vault, Vault& source, uint64_t offset);
// Stores the status of an attestation, and queues it for the ledger.
absl::Status QueueStatus(Database& database, AttestationNumber attestation, bool suspended);
// Adds Cause::kRestore to every record that has a cause. A restore may have lost further causes, so only a clerk may
// reinstate these records.
absl::Status AddRestoreCause(Database& database);
// Deletes the causes stored in the format of releases before 0.4.0, and locks those releases out of the vault. Call it
// with any change that those releases would misread.
absl::Status RetireFormerCauses(Database& database);

// Derives the causes from the tables and the log of releases before 0.4.0, in one transaction. It does
// nothing after RetireFormerCauses.
absl::Status ConvertFormerCauses(Vault& vault);

}  // namespace symbolon::office
