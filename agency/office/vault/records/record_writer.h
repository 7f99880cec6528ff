#pragma once
// Makes all changes to the records of a vault: their batches, statuses, restrictions, death marks and holds. A change is
// durable when its function returns, and its audit event is written in the same transaction. Approvals and the ledger are
// left to the executor, which alone has the WritePermit.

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
#include "office/vault/vault.h"

namespace symbolon::office {

class RecordWriter {
 public:
  RecordWriter(Vault& vault, const WritePermit& permit);

  // Stores a batch before it is sent, and sets `batch.first`. The pending batch `instead_of` is dropped in the same
  // transaction.
  absl::Status Add(VaultBatch& batch, std::optional<RecordId> instead_of = std::nullopt);
  // Notes that the ledger has the batch, and queues the suspension of each version whose record has a cause.
  absl::Status Confirm(RecordId first, ByteView receipt, uint64_t entry_index,
                       AttestationNumber first_attestation, std::optional<uint64_t> tagged_with = {});
  // Drops a batch that the ledger will never have. The versions that it would have replaced stay valid.
  absl::Status Forget(RecordId first);
  // Sets or lifts the restriction of a record, which later versions inherit. Only the owning office may do so.
  absl::Status Restrict(RecordId id, bool is_restricted);

  // Replaces a source's entries in ByHand::last_rows and HeldRecord::behind of a valid version.
  absl::Status NoteLastRow(RecordId id, const std::string& source, const std::optional<ValueHashes>& row,
                           const ValueHashes& behind);

  // Queues the revocation, replacement or erasure of versions in the outbox, or withdraws that with kValid.
  absl::Status SetStanding(const std::vector<RecordId>& ids, Standing standing);
  // Queues the erasure of versions. Those that have ended already are destroyed at once, as by EraseEnded.
  absl::Status Erase(const std::vector<RecordId>& ids);
  absl::Status EraseEnded(const std::vector<RecordId>& ids);
  // Notes that the ledger has these changes, and destroys the versions that were erased or replaced.
  absl::Status SetDone(const std::vector<DueChange>& changes);
  // Keeps records for at least `years` after their first publication.
  absl::Status ExtendRetention(const std::vector<RecordId>& ids, uint64_t years);
  // Destroys the records whose retention is over, and returns how many there were.
  absl::StatusOr<uint64_t> EraseExpired(uint64_t now_ms);

  // Adds causes to attested records (Act::kSuspend), or lifts them (Act::kReinstate), and queues the statuses that follow.
  absl::Status ChangeCauses(Act act, const std::vector<CauseChange>& changes);
  // Notes that the ledger has these queued changes.
  absl::Status SetSuspensionsDone(const std::vector<ledger::StatusChange>& changes);
  // Takes over a status from the ledger, if the vault has another. The cause of such a suspension is unknown.
  absl::Status SetSuspended(AttestationNumber attestation, bool suspended);
  // These store what RegisterNotes reads.
  absl::Status SetStandingInRegister(const identity::RecordType& type, ByteView number, InRegister standing,
                                     std::optional<OfficeId> office = {});
  absl::Status SetStatusInFormat0(const identity::RecordType& type, const std::vector<Bytes>& numbers,
                                  ledger::Status status);

  // Notes a batch that the ledger has and the vault has lost. Its ids are used up.
  absl::Status AddLost(ByteView signed_batch, uint32_t count, uint64_t entry_index,
                       AttestationNumber first_attestation, uint64_t time_ms);
  // Stores VaultNetwork::KnownSequence and VaultNetwork::CheckedEntry.
  absl::Status SetChecked(uint64_t sequence, uint64_t entry_index);
  // Holds a version until a person decides about a change that this vault has not made.
  absl::Status NoteUndecided(RecordId id, ChangeByOthers change, ledger::Status on_ledger);
  // These hold back and release the rows that may have belonged to a lost batch.
  absl::Status AddHold(const RowHold& hold);
  absl::Status ReleaseHold(uint64_t entry_index);
  // Keeps these rows from being published, because a person has said that their lost records had ended.
  absl::Status EndNumbers(const std::vector<HeldRecord>& rows);
  // Adds records to the ErasuresFile. Call it before they are destroyed.
  absl::Status NoteErasures(const std::vector<RecordId>& ids);
  // Ends the numbers in RecoveryNotes::Erasures whose records this vault never had.
  absl::Status EndErasedNumbers(const std::set<std::string>& erasures);
  // Notes that a restored vault has been compared with the ledger.
  absl::Status EndRestoring();
  // Assigns the vault to a successor network. It counts as moving until EndMove, while its records are attested again.
  absl::Status BeginMove(const Digest& successor);
  absl::Status EndMove();

 private:
  // These run within the caller's transaction.
  absl::Status AddOwners(VaultBatch& batch);
  absl::Status InsertRecords(std::span<const HeldRecord> records, std::span<const IndexedRecord> indexed);
  absl::Status AddRecords(VaultBatch& batch);
  absl::Status LogBatch(const VaultBatch& batch);
  absl::Status LogOverrides(const VaultBatch& batch);
  absl::Status LogWithdrawal(RecordId first, uint64_t count);
  absl::Status Remove(RecordId first);
  absl::Status DeleteRows(RecordId first, uint64_t count);
  // Returns false if the version has ended, or is to be erased.
  absl::StatusOr<bool> UpdateStanding(RecordId id, Standing standing);
  absl::Status ClearUndecided(RecordId id);
  // Leaves only the keyed hash of each number, which keeps the record from being published again.
  absl::Status Destroy(const std::vector<RecordId>& ids);
  absl::Status DestroyWithReasons(const std::vector<RecordId>& ids);
  absl::Status DestroyNoticeContents(const std::vector<RecordId>& versions);
  absl::Status MarkSuspended(AttestationNumber attestation, bool suspended);
  // Returns the causes that the record has afterwards.
  absl::StatusOr<Causes> UpdateCauses(Act act, const CauseChange& change);
  absl::Status AddInitialCauses(const VaultBatch& batch);
  absl::Status SuspendNewVersions(RecordId first, AttestationNumber first_attestation);
  absl::Status NoteRestriction(RecordId id);
  absl::Status NoteRestrictedNumbers(std::span<const HeldRecord> records);
  absl::Status EraseWhatOutlastsExpiry(const std::vector<RecordId>& ids);
  absl::Status EndNumber(uint64_t key);
  absl::Status WriteMoves(const NetworkMoves& moves);

  Vault& vault_;
  Database& database_;
  RecordIndex& index_;
  VersionReader& records_;
  OfficeLog& log_;
};

}  // namespace symbolon::office
