#pragma once
// Makes all changes to the records of a vault: it stores batches, changes statuses and restrictions, links records to
// deaths, and blocks rows from publication. A change is durable when its function returns, and its audit event is
// written in the same transaction. This class neither checks approvals nor contacts the ledger. The class Executor does
// both, and only it has the WritePermit.

#include <absl/status/statusor.h>

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "office/model/notice.h"
#include "office/model/recovery.h"
#include "office/model/version.h"
#include "office/model/write_permit.h"
#include "office/rules/plan.h"
#include "office/vault/search/vault_with_search.h"

namespace symbolon::office {

class RecordWriter {
 public:
  RecordWriter(VaultWithSearch& vault, const WritePermit& permit);

  // Stores a batch before it is sent, and sets `batch.first`. The pending batch `instead_of` is dropped in the same
  // transaction.
  absl::Status Add(VaultBatch& batch, std::optional<RecordId> instead_of = std::nullopt);
  // Stores the ledger's receipt for the batch. Queues the suspension of each new version whose record has a cause of
  // suspension. If `tagged_with` is set, it is the fingerprint of the keys with which the batch's look-up tags
  // (pseudonyms for searching) were made.
  absl::Status Confirm(RecordId first, ByteView receipt, uint64_t entry_index,
                       AttestationNumber first_attestation, std::optional<uint64_t> tagged_with = {});
  // Drops a batch that the ledger will never have. The versions that it would have replaced stay valid.
  absl::Status Forget(RecordId first);
  // Sets or lifts the restriction that hides a record from other offices. Later versions inherit the restriction. Only
  // the office that owns the record may call this.
  absl::Status Restrict(RecordId id, bool is_restricted);

  // Stores what a source has last said about the values of a valid version that others have changed.
  absl::Status NoteLastRow(const LastRowPlan& plan);

  // Queues the revocation, replacement or erasure of versions for the ledger. Standing::kValid cancels the queued
  // change.
  absl::Status SetStanding(const std::vector<RecordId>& ids, Standing standing);
  // Queues the erasure of versions. Versions that are already revoked are destroyed at once.
  absl::Status Erase(const std::vector<RecordId>& ids);
  // Destroys versions that are already revoked. The ledger need not be told.
  absl::Status EraseEnded(const std::vector<RecordId>& ids);
  // Marks these changes as confirmed by the ledger, and destroys the versions that were erased or replaced.
  absl::Status SetDone(const std::vector<DueChange>& changes);
  // Keeps records for at least `years` after their first publication.
  absl::Status ExtendRetention(const std::vector<RecordId>& ids, uint64_t years);
  // Destroys the records whose retention is over, and returns how many there were.
  absl::StatusOr<uint64_t> EraseExpired(uint64_t now_ms);

  // Adds causes of suspension to published records (Act::kSuspend), or lifts them (Act::kReinstate), and queues the
  // statuses that follow.
  absl::Status ChangeCauses(Act act, const std::vector<CauseChange>& changes);
  // Marks these queued suspensions and reinstatements as confirmed by the ledger.
  absl::Status SetSuspensionsDone(const std::vector<ledger::StatusChange>& changes);
  // Adopts the ledger's status if the vault's status differs. A suspension adopted this way has an unknown cause.
  absl::Status SetSuspended(AttestationNumber attestation, bool suspended);
  // These store a register number's status in the civil register, and in a ledger of the prototype ("format 0").
  absl::Status SetStandingInRegister(const identity::RecordType& type, ByteView number, InRegister standing,
                                     std::optional<OfficeId> office = {});
  absl::Status SetStatusInFormat0(const identity::RecordType& type, const std::vector<Bytes>& numbers,
                                  ledger::Status status);

  // Stores a placeholder for a batch that is on the ledger but missing from the vault. Its record ids are not reused.
  absl::Status AddLost(ByteView signed_batch, uint32_t count, uint64_t entry_index,
                       AttestationNumber first_attestation, uint64_t time_ms);
  // Stores how many of the office's ledger transactions the vault knows, and up to which entry it knows them all.
  absl::Status SetChecked(uint64_t sequence, uint64_t entry_index);
  // Marks a version as awaiting a person's decision, because the ledger shows a change that this vault has not made.
  absl::Status NoteUndecided(RecordId id, ChangeByOthers change, ledger::Status on_ledger);
  // These block and unblock publishing the table rows that may have belonged to a batch that the vault has lost.
  absl::Status AddHold(const RowHold& hold);
  absl::Status ReleaseHold(uint64_t entry_index);
  // Permanently blocks the register numbers of these rows from publication, because a person has said that the rows'
  // records, which the vault lacks, were revoked or erased.
  absl::Status BlockNumbers(const std::vector<HeldRecord>& rows);
  // Adds records to the erasures file, which survives a restore. Call it before they are destroyed.
  absl::Status NoteErasures(const std::vector<RecordId>& ids);
  // Permanently blocks from publication each register number that is listed in `erasures` (lines of the erasures file)
  // and has no record in the vault.
  absl::Status BlockErasedNumbers(const std::set<std::string>& erasures);
  // Finishes a restore, by recording that the vault has been compared with the ledger.
  absl::Status EndRestoring();
  // Starts moving the vault to a successor network (a network founded to replace the old one), where the records are
  // published again.
  absl::Status BeginMove(const Digest& successor);
  // Marks that move as finished.
  absl::Status EndMove();

 private:
  // The private functions run within the caller's transaction.
  absl::Status SetRestricted(RecordId id, HeldRecord held, bool is_restricted);
  absl::Status HideAdopted(const VaultBatch& batch);
  absl::Status AddOwners(VaultBatch& batch);
  absl::Status InsertRecords(std::span<const HeldRecord> records, std::span<const IndexedRecord> indexed);
  absl::Status AddRecords(VaultBatch& batch);
  absl::Status LogBatch(const VaultBatch& batch);
  // Logs the objections that clerks have overridden to publish these records.
  absl::Status LogOverrides(const VaultBatch& batch);
  // Logs that a pending batch was dropped.
  absl::Status LogWithdrawal(RecordId first, uint64_t count);
  absl::Status Remove(RecordId first);
  absl::Status DeleteRows(RecordId first, uint64_t count);
  // Returns false if the version is already revoked, or is to be erased.
  absl::StatusOr<bool> UpdateStanding(RecordId id, Standing standing);
  absl::Status ClearUndecided(RecordId id);
  // Deletes the versions' contents. A keyed hash of each register number remains, so that the record cannot be
  // published again.
  absl::Status Destroy(const std::vector<RecordId>& ids);
  // Calls Destroy, and also deletes the records' data elsewhere, such as log texts, drafts and notices.
  absl::Status DestroyWithReasons(const std::vector<RecordId>& ids);
  absl::Status DestroyNoticeContents(const std::vector<RecordId>& versions);
  absl::Status MarkSuspended(AttestationNumber attestation, bool suspended);
  // Returns the causes that the record has afterwards.
  absl::StatusOr<Causes> UpdateCauses(Act act, const CauseChange& change);
  absl::Status AddInitialCauses(const VaultBatch& batch);
  absl::Status SuspendNewVersions(RecordId first, AttestationNumber first_attestation);
  // These two list restricted records in the erasures file, so that the restrictions survive a restore.
  absl::Status NoteRestriction(RecordId id);
  absl::Status NoteRestrictedNumbers(std::span<const HeldRecord> records);
  // Notes there that look-ups can find this version, if they can.
  absl::Status NoteTaggedNumber(RecordId id, const HeldRecord& held);
  // Deletes the data that an expired record keeps but an erased record must not: the origins of its suspensions, and
  // its entries in the list of protected people, such as refugees.
  absl::Status EraseWhatOutlastsExpiry(const std::vector<RecordId>& ids);
  // Permanently blocks the register number with this hash from publication.
  absl::Status BlockNumber(uint64_t key);
  absl::Status WriteMoves(const NetworkMoves& moves);

  VaultWithSearch& vault_;
  Database& database_;
  RecordIndex& index_;
  VersionReader& records_;
  OfficeLog& log_;
};

}  // namespace symbolon::office
