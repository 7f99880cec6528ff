#pragma once
// Stores notices and dispatches in a vault (docs/guides/notices.md). A notice is a death registered in this vault, or
// an event that a partner agency has reported. A dispatch tracks an outgoing report to a partner. A death mark links a
// suspended record to the notice of its person's death. RecordWriter changes death marks.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "office/model/notice.h"
#include "office/model/write_permit.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// The name of the scan that checks whether new records are about deceased people. Resetting its position to the first
// record (SetPosition) causes all deaths to be compared with the records again.
inline constexpr char kRecordsWalk[] = "records";

// The class is not thread-safe.
class NoticeStore {
 public:
  explicit NoticeStore(VaultWithRecords& vault);

  absl::StatusOr<Transaction> Begin() { return Transaction::Begin(database_); }

  // Indexes the record types of new batches, which NextOfType needs.
  absl::Status ReadBatchTypes();
  // Returns the next range of published records of this type, starting at `from`. The attestation number is not
  // filled in.
  absl::StatusOr<std::optional<AttestedBatch>> NextOfType(const identity::RecordType& type, RecordId from);
  // Returns the id at which the named scan through the versions continues.
  absl::StatusOr<RecordId> Position(const std::string& walk);
  absl::Status SetPosition(const std::string& walk, RecordId id);

  // Fails with `no_such_notice` for an unknown id.
  absl::StatusOr<StoredNotice> Get(uint64_t id);
  // Returns the partner's notice with this thread id, which all messages about one event share.
  absl::StatusOr<std::optional<StoredNotice>> OfThread(const std::string& partner, uint64_t thread);
  // Returns the notice for any version of this death record.
  absl::StatusOr<std::optional<StoredNotice>> OfDeath(RecordId record);
  // Stores a notice within the caller's transaction, and assigns an id if the notice is new.
  absl::Status Put(StoredNotice& notice);
  // These three return notice ids. Due selects the notices whose status must be read again by `until_ms`, and Waiting
  // those that await an office's decision. Both are in ascending order. Due also selects the notices that are planned
  // for `too_late_ms` or later.
  absl::StatusOr<std::vector<uint64_t>> Due(uint64_t until_ms, uint64_t after, uint64_t most,
                                            uint64_t too_late_ms = kNeverDue);
  absl::StatusOr<std::vector<uint64_t>> Waiting(std::optional<OfficeId> office, uint64_t most,
                                                uint64_t after = 0);
  absl::StatusOr<std::vector<uint64_t>> Newest(uint64_t most, uint64_t before = INT64_MAX);

  // Returns the offices that still have to decide about a notice.
  absl::StatusOr<std::set<OfficeId>> Tasks(uint64_t notice);
  absl::Status SetTasks(uint64_t notice, const std::set<OfficeId>& offices);
  absl::Status AddTask(uint64_t notice, OfficeId office);

  // Returns the death marks of the records that this notice has suspended.
  absl::StatusOr<std::vector<DeathMark>> MarksBy(uint64_t notice);
  // Returns the death marks of all versions of the record.
  absl::StatusOr<std::vector<DeathMark>> MarksOf(RecordId record);

  // Returns the dispatches of all versions of the record.
  absl::StatusOr<std::vector<Dispatch>> DispatchesOf(RecordId record);
  // Returns the dispatches in a state, the oldest first.
  absl::StatusOr<std::vector<Dispatch>> Dispatches(Dispatch::State state, std::optional<OfficeId> office,
                                                   uint64_t most, uint64_t after = 0);
  // Returns the dispatches whose record version is no longer valid.
  absl::StatusOr<std::vector<Dispatch>> StaleDispatches();
  // These two need a transaction. Put gives a new dispatch its id.
  absl::Status Put(Dispatch& dispatch);
  absl::Status Remove(const Dispatch& dispatch);

  absl::StatusOr<bool> WasRestored();
  // Tells whether the record came from a restored backup. Any partner may then have a notice of it.
  absl::StatusOr<bool> IsFromBackup(RecordId record);
  // Tells whether the vault has lost records or other data that identify refugees, since the last call of
  // NoteRefugeeDataReentered.
  absl::StatusOr<bool> HasLostRefugeeData();
  // Records that the lost data about refugees was entered again.
  absl::Status NoteRefugeeDataReentered();

  absl::Status PurgeDeleted() { return database_.PurgeDeleted(); }

  // Makes each dispatch that was being sent wait for a clerk to release it again. Call it in the transaction of a
  // restore.
  absl::Status NoteRestored();
  // Copies the notices of `source`, a vault that is being merged into this vault. Call it in the merge's transaction.
  absl::Status TakeOver(const WritePermit& permit, VaultWithRecords& source, const MergedVault& merged);

 private:
  // Counts the batches of protection statuses (records of refugees and the like) that the vault has lost.
  absl::StatusOr<uint64_t> LostStatusBatches();
  absl::StatusOr<std::vector<Dispatch>> ReadDispatches(const std::string& where,
                                                       const std::vector<uint64_t>& parameters);

  VaultWithRecords& vault_;
  Database& database_;
};

// These read and write the list of partners, which notices/partners.h encodes.
absl::StatusOr<Bytes> StoredPartnerList(VaultWithRecords& vault);
absl::Status StorePartnerList(VaultWithRecords& vault, ByteView all);

// These read and write the folder into which notices were last written, which is empty at first.
absl::StatusOr<std::string> LastNoticesFolder(VaultWithRecords& vault);
absl::Status SetLastNoticesFolder(VaultWithRecords& vault, const std::string& folder);

// Tells whether the record is suspended because its person has died.
absl::StatusOr<bool> IsDeceased(VaultWithRecords& vault, RecordId id);

}  // namespace symbolon::office
