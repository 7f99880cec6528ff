#pragma once
// Reads the versions of records in a vault. It checks access only where a function says so, and it logs nothing.

#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <vector>

#include "identity/credential.h"
#include "office/model/version.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

class VersionReader {
 public:
  VersionReader(VaultWithRecords& vault, Database& database) : vault_(vault), database_(database) {}

  // Returns the state of a version, without personal data. Fails with NotFound for an unknown id.
  absl::StatusOr<Version> Get(RecordId id);
  // Decrypts a version. Fails with NotFound if it was erased.
  absl::StatusOr<HeldRecord> Record(RecordId id);
  // Decrypts a range of versions in one query. Erased versions are nullopt. The number's original spelling
  // (HeldRecord::written) is not loaded.
  absl::StatusOr<std::vector<std::optional<HeldRecord>>> RecordsOf(RecordId first, uint64_t count);
  // Works like Record, but fails with FailedPrecondition until the ledger has the version and its first status.
  absl::StatusOr<HeldRecord> SettledRecord(RecordId id);
  // Returns the holder's credential (the record and its secret), with an unsigned status statement. Fails with
  // FailedPrecondition until the ledger has the version, and for an eVisa.
  absl::StatusOr<identity::Credential> Credential(RecordId id);
  // Returns the ledger's receipt for the version's batch, which is empty while the batch is pending.
  absl::StatusOr<Bytes> Receipt(RecordId id);
  // Returns the time in milliseconds at which the version's retention ends.
  absl::StatusOr<uint64_t> KeepUntil(RecordId id);
  absl::StatusOr<std::optional<RecordId>> ByAttestation(AttestationNumber attestation);
  // Returns `id`, followed by the ids of the earlier and later versions of its record.
  absl::StatusOr<std::vector<RecordId>> AllVersions(RecordId id);
  absl::StatusOr<RecordId> NewestVersionOf(RecordId id);
  // Returns the id of the record's first version, which identifies the record across all its versions.
  absl::StatusOr<RecordIdentity> IdentityOf(RecordId id);
  // Returns the smallest id that the next version can get.
  absl::StatusOr<RecordId> NextId();
  // Returns the first id whose batch may still be withdrawn. Ids from there on may be reused for other versions.
  absl::StatusOr<RecordId> FirstUnsettled();

  // Tells what the current user (the actor of the audit log) may do with the version.
  absl::StatusOr<Access> AccessTo(RecordId id);
  // Fails with NotFound if the actor may not see the version, and with `other_office` if the version belongs neither
  // to the actor's office nor to an office below it.
  absl::Status CheckMayChange(RecordId id);
  // Fails with NotFound if the actor may not see the version. Fails with `needs_decision` if the vault was restored
  // from a backup, and the record may have been erased after that backup was made.
  absl::Status CheckMayShow(RecordId id);

  // Tells whether the office itself has suspended the attestation. A version without an attestation is not suspended.
  absl::StatusOr<bool> IsSuspended(std::optional<AttestationNumber> attestation);

  // Tells whether the attestation is suspended, and the ledger may not know that yet.
  absl::StatusOr<bool> IsSuspensionDue(AttestationNumber attestation);

  // Valid() and Attested() list the published versions after an id. Valid() omits the versions that the office has
  // revoked, replaced or erased.
  absl::StatusOr<std::vector<DueChange>> Valid(RecordId after, size_t most) {
    return List(after, most, true);
  }
  absl::StatusOr<std::vector<DueChange>> Attested(RecordId after, size_t most) {
    return List(after, most, false);
  }
  // Lists the valid versions that the actor's office published in [from_ms, to_ms). An actor without an office gets
  // all.
  absl::StatusOr<std::vector<RecordId>> PublishedBetween(uint64_t from_ms, uint64_t to_ms);
  // Returns the first batch of records that follows the id `after` and is published on the current network. Batches
  // whose records the vault has lost are skipped.
  absl::StatusOr<std::optional<AttestedBatch>> NextBatch(RecordId after);
  // Returns the signed header of the batch that begins with this id.
  absl::StatusOr<Bytes> SignedBatchAt(RecordId first);
  // Visits the valid versions in a range without decrypting them. Unsealed() decrypts a visited version, and is
  // thread-safe.
  using SealedVisitor = std::function<void(RecordId id, uint64_t number_key, ByteView sealed)>;
  absl::Status ForEachValid(RecordId first, uint64_t count, const SealedVisitor& take);
  absl::StatusOr<HeldRecord> Unsealed(RecordId id, ByteView sealed) const;

 private:
  struct BatchRow;
  absl::StatusOr<BatchRow> BatchOf(RecordId id);
  absl::StatusOr<std::vector<DueChange>> List(RecordId after, size_t most, bool only_valid);

  VaultWithRecords& vault_;
  Database& database_;
};

}  // namespace symbolon::office
