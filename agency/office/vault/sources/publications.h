#pragma once
// Stores the list of publications, and enough of each record's history to undo them. A publication is one run of
// publishing a table that has changed something.

#include <absl/status/statusor.h>

#include <vector>

#include "office/model/publication.h"
#include "office/model/version.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

// The class is cheap to make.
class Publications {
 public:
  explicit Publications(VaultWithRecords& vault);

  // Fails with NotFound unless the publication belongs to the actor's jurisdiction: the current user's office and the
  // offices below it.
  absl::StatusOr<Publication> Get(uint64_t number);
  // Lists the jurisdiction's publications, the newest first. Unless `before` is 0, only publications older than
  // number `before` are listed.
  absl::StatusOr<std::vector<Publication>> List(uint64_t before, size_t most);
  // Counts the publication's records by kind of event, except those that are hidden from the actor.
  absl::StatusOr<std::map<RecordEvent::Kind, uint64_t>> CountsOf(uint64_t number);
  // Stores that the actor has undone this publication for all records that the actor may see. Its remaining records
  // are hidden from the actor, and the offices that own them see the undo as unfinished.
  absl::Status NoteVisibleUndone(const Publication& one);
  // Lists the publications whose undo the actor can finish. Another user began the undo, but could not see all of the
  // records.
  absl::StatusOr<std::vector<uint64_t>> UnfinishedUndos();
  // Returns the versions that the publication has made or changed, in ascending order.
  absl::StatusOr<std::vector<RecordId>> VersionsOf(uint64_t number);
  // Tells whether an earlier run of the table with the hash `source` has republished only some of the table's revoked
  // or erased records.
  absl::StatusOr<bool> WasPartial(uint64_t source);
  // Lists the acting office's publications of the table with the hash `source` since that time, the oldest first.
  absl::StatusOr<std::vector<Publication>> OfTable(uint64_t source, uint64_t since_ms);
  // Only an undo needs the events that end a provisional suspension, so HistoryOf() leaves them out.
  absl::StatusOr<RecordHistory> HistoryOf(RecordId id);
  absl::StatusOr<RecordHistory> HistoryForUndo(RecordId id);
  // These tell why a record was revoked, and why a register number without a record is blocked from publication.
  absl::StatusOr<Ending> EndingOf(RecordId id);
  absl::StatusOr<Ending> EndingOfNumber(uint64_t key);
  // These return the source of a publication, and of the one that has blocked a number. It is empty if it is unknown.
  absl::StatusOr<std::string> SourceOf(uint64_t number);
  absl::StatusOr<std::string> SourceOfEndedNumber(uint64_t key);
  // Tells whether any publication is undone or being undone.
  absl::StatusOr<bool> HasUndone();

  // Adds a publication of the actor, and returns its number.
  absl::StatusOr<uint64_t> Begin(const Publication& publication);
  // Moves a publication to a later state, never to an earlier state. Entering kUndoing is logged, and unblocks the
  // register numbers that the publication has blocked without storing a record.
  absl::Status Advance(uint64_t number, Publication::State state);

  // These add a change to the history of the current publication (Author::publication), within the transaction that
  // makes the change. They fail if the publication was undone meanwhile.
  absl::Status Note(RecordEvent::Kind kind, const std::vector<RecordId>& ids);
  absl::Status NoteBatch(const VaultBatch& batch);  // Call it before the batch's records are stored.
  // `key` is the hash of a register number that is blocked from publication without a stored record.
  absl::Status NoteEndedNumber(uint64_t key);
  // Updates the history when a pending batch gets new ids that start at `to`. Without `to`, deletes the batch's
  // history.
  absl::Status MoveBatch(RecordId first, uint64_t count, std::optional<RecordId> to);
  // Deletes the revocation events from the history of these versions.
  absl::Status ForgetRevocations(const std::vector<RecordId>& ids);
  // Deletes what the history stores about the earlier attribute values of these versions.
  absl::Status DestroyFormerValues(const IdRanges& versions);
  // Gives all publications of the office `from` to the office `to`.
  absl::Status HandOver(OfficeId from, OfficeId to);

 private:
  absl::StatusOr<std::vector<RecordId>> RestrictedVersionsOf(uint64_t number, Access wanted);
  absl::StatusOr<bool> WasOnlyEndedByOthers(RecordId id);
  absl::Status AddEvents(RecordId id, RecordHistory& history);
  absl::Status Store(const Rows& events);
  absl::StatusOr<Bytes> Unseal(uint64_t number, ByteView sealed) const;

  VaultWithRecords& vault_;
  Database& database_;
  // The number of the publication in progress, or 0.
  const uint64_t current_;
};

// Returns `id`, and the versions that it renews from earlier networks. A move attests a revoked record anew, but who has
// revoked it, and why, stays noted for the version of that time.
absl::StatusOr<std::vector<RecordId>> VersionsAcrossMoves(VaultWithRecords& vault, RecordId id);

// Adds a hash to those of the register numbers that have ended without a stored record. It needs a transaction.
absl::Status AddEndedNumber(Database& database, uint64_t key);

}  // namespace symbolon::office
