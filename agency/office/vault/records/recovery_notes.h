#pragma once
// Tracks a vault's recovery after a restore: its comparison with the ledger, and the changes that the vault has not
// made itself and that await a person's decision (docs/guides/recovery.md). A "lost" batch is on the ledger but
// missing from the vault. A "number key" is the keyed hash of a register number.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/model/recovery.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// Names the file with the keyed hashes of erased and restricted records. The file lies outside the vault, so it
// survives a restore. The hashes are computed with the vault's first key, which every backup has.
std::string ErasuresFile(const std::string& vault_file);
// Adds the lines `marks` to an erasures file.
absl::Status AddErasures(std::set<std::string> marks, const std::string& file);
// Adds the lines of one erasures file to another. Either may be missing.
absl::Status MergeErasures(const std::string& from, const std::string& into);

// The name of the setting that stores how far the comparison with the ledger has come.
inline constexpr char kRestoreProgress[] = "restore progress";

class RecoveryNotes {
 public:
  explicit RecoveryNotes(VaultWithRecords& vault);

  // Tells whether the vault was restored and has not been compared with the ledger yet.
  absl::StatusOr<bool> IsRestoring();
  // Schedules that comparison for the versions after this id, in addition to the versions that are already scheduled.
  absl::Status BeginRestoring(RecordId after);
  // Returns the id after which versions must be compared, or nullopt if no comparison is pending.
  absl::StatusOr<std::optional<RecordId>> RestoringAfter();
  // These write and read the progress of that comparison. `basis` is a hash of what the vault is compared with. With
  // another basis, the comparison starts over.
  absl::Status NoteProgress(const Digest& basis, RecordId last);
  absl::StatusOr<RecordId> Progress(const Digest& basis);
  absl::StatusOr<bool> HasProgress() { return Settings(database_).Has(kRestoreProgress); }
  // The state of a record version in the vault.
  struct Kept {
    bool is_valid = false, is_suspended = false, is_erased = false;
    bool is_stored = false;        // The record's newest version is not erased.
    bool is_unrestricted = false;  // The newest version is neither erased nor restricted.
    // A suspension or revocation is "late" if it was decided for a record that was already revoked. Each flag is true
    // if the vault contains the late decision, so that the recovery need not replay it.
    bool has_late_suspension = false, has_late_revocation = false;
  };
  // Describes the versions from `first` to `last`, in one statement.
  absl::StatusOr<std::map<RecordId, Kept>> KeptBetween(RecordId first, RecordId last);
  using Versions = std::map<AttestationNumber, std::pair<Version, bool>>;
  // Finds the changed versions, and whether each is suspended. Only `id`, `standing`, `erased` and `undecided` are
  // filled in.
  absl::StatusOr<Versions> ChangedBy(const std::map<AttestationNumber, LostChange>& changes);
  // Returns `number_keys` without the keys of erased versions and of numbers that may never be published.
  absl::StatusOr<std::set<uint64_t>> WithoutKnownErasures(std::set<uint64_t> number_keys);
  // Returns the ledger entry indexes of the vault's batches, in ascending order from `first`, and at most 1,000.
  absl::StatusOr<std::vector<uint64_t>> KnownEntries(uint64_t first);

  // Returns the versions that await a person's decision, and what has happened to each.
  absl::StatusOr<std::map<RecordId, ChangeByOthers>> Undecided();

  // Notes the ledger entry of the last batch that a vault in a file lacks after its restore.
  absl::Status NoteLastLostBatch(uint64_t entry_index);
  // Tells whether that batch has yet to be revoked.
  absl::StatusOr<bool> HasLostBatchToRevoke();

  // Returns the lost batches for which table rows are still blocked from publication.
  absl::StatusOr<std::vector<RowHold>> Holds();

  // Tells whether a number without a record is known to be revoked or erased.
  absl::StatusOr<bool> HasEnded(uint64_t number_key);
  // Makes HasEnded consider only these keys on this connection. Pass null to remove the limit.
  void LimitEndedTo(const std::set<uint64_t>* number_keys);
  // Tells whether a renumbering has found that a row with this number may be an erased record.
  absl::StatusOr<bool> IsDoubtful(uint64_t number_key);
  // Returns the keys of the numbers in the ErasuresFile. HasEnded may be true for some of them.
  absl::StatusOr<std::set<uint64_t>> ErasedNumbers();

  // Returns the lines of the ErasuresFile.
  absl::StatusOr<std::set<std::string>> Erasures();
  // Returns the prefix of this vault's lines about register numbers in the ErasuresFile. The prefix is unique,
  // because several vaults may share the file.
  std::string NumbersMark() const;
  // These two return the line of the ErasuresFile which says that a record version was erased, or was restricted
  // (hidden from other offices).
  std::string ErasureMark(AttestationNumber attestation) const;
  std::string RestrictionMark(AttestationNumber attestation) const {
    return "restricted " + ErasureMark(attestation);
  }

  // Returns the line which says that the record with this type, register number and date of birth is restricted.
  std::string RestrictedNumberMark(const identity::Record& record, ByteView number) const;
  // Returns the line which says that this record has look-up tags all the same.
  std::string TaggedNumberMark(const identity::Record& record, ByteView number) const {
    return RestrictedNumberMark(record, number) + ":tagged";
  }
  // Returns the file's lines about restricted register numbers. The result is empty unless the vault has lost a
  // batch.
  absl::StatusOr<std::set<std::string>> LostRestrictions();

  // Returns the first id and the signed header of each lost batch that has no RowHold (a block on publishing its
  // rows), because an earlier software release revoked the batch.
  absl::StatusOr<std::vector<VaultBatch>> LostWithoutHolds();

 private:
  VaultWithRecords& vault_;
  Database& database_;
};

}  // namespace symbolon::office
