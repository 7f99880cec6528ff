#pragma once
// Keeps the list of publications, and the history of each record as far as undoing one needs it.

#include <absl/status/statusor.h>

#include <vector>

#include "office/model/publication.h"
#include "office/model/version.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class Vault;

// A record that a table adds needs no row of its own: its first version lies in one of `publication_batches`. The ledger
// does not learn the successors of the versions in `unlinked`.
inline constexpr char kPublicationSchema[] = R"(
CREATE TABLE IF NOT EXISTS publications (publication INTEGER PRIMARY KEY, time INTEGER NOT NULL, office INTEGER NOT NULL,
  type INTEGER NOT NULL, state INTEGER NOT NULL, source INTEGER NOT NULL, was_partial INTEGER NOT NULL, sealed BLOB NOT NULL);
CREATE TABLE IF NOT EXISTS publication_batches (first INTEGER PRIMARY KEY, count INTEGER NOT NULL, added INTEGER NOT NULL,
  publication INTEGER NOT NULL);
CREATE INDEX IF NOT EXISTS batches_by_publication ON publication_batches (publication);
CREATE TABLE IF NOT EXISTS publication_events (id INTEGER NOT NULL, kind INTEGER NOT NULL, publication INTEGER NOT NULL, former BLOB);
CREATE INDEX IF NOT EXISTS events_by_version ON publication_events (id);
CREATE INDEX IF NOT EXISTS events_by_publication ON publication_events (publication, kind);
CREATE TABLE IF NOT EXISTS publication_numbers (number INTEGER PRIMARY KEY, publication INTEGER NOT NULL);
CREATE TABLE IF NOT EXISTS unlinked (id INTEGER PRIMARY KEY);
)";

// The class is cheap to make.
class Publications {
 public:
  explicit Publications(Vault& vault);

  // Fails with NotFound unless the publication is of the actor's jurisdiction.
  absl::StatusOr<Publication> Get(uint64_t number);
  // Lists the jurisdiction's publications, the newest first. Unless `before` is 0, they are older than that one.
  absl::StatusOr<std::vector<Publication>> List(uint64_t before, size_t most);
  // Counts the publication's records by kind of event, except those that are hidden from the actor.
  absl::StatusOr<std::map<RecordEvent::Kind, uint64_t>> CountsOf(uint64_t number);
  // Notes that the actor has undone all that they can see. Whoever sees the rest finds the publication unfinished.
  absl::Status NoteVisibleUndone(const Publication& one);
  // Lists the partly undone publications (NoteVisibleUndone) that the actor can finish.
  absl::StatusOr<std::vector<uint64_t>> LeftToOwners();
  // Returns the versions that the publication has made or changed, in ascending order.
  absl::StatusOr<std::vector<RecordId>> VersionsOf(uint64_t number);
  // Tells whether Publication::was_partial holds for a run of this table.
  absl::StatusOr<bool> WasPartial(uint64_t source);
  absl::StatusOr<RecordHistory> HistoryOf(RecordId id);
  // These tell why a revoked record, or a number without a record, has ended.
  absl::StatusOr<Ending> EndingOf(RecordId id);
  absl::StatusOr<Ending> EndingOfNumber(uint64_t key);
  absl::StatusOr<bool> HasUndone();

  // Adds a publication of the actor, and returns its number.
  absl::StatusOr<uint64_t> Begin(const Publication& publication);
  // A state never goes back. kUndoing is logged, and frees the numbers that the publication has ended without a record.
  absl::Status Advance(uint64_t number, Publication::State state);

  // These note a change for Author::publication, within the transaction that makes it. They fail if that was
  // undone meanwhile.
  absl::Status Note(RecordEvent::Kind kind, const std::vector<RecordId>& ids);
  absl::Status NoteBatch(const VaultBatch& batch);  // Call it before the batch's records are stored.
  absl::Status NoteEndedNumber(uint64_t key);
  // Follows a pending batch to its new ids, or forgets it.
  absl::Status MoveBatch(RecordId first, uint64_t count, std::optional<RecordId> to);
  absl::Status ForgetRevocations(const std::vector<RecordId>& ids);
  absl::Status DestroyFormerValues(const IdRanges& versions);

 private:
  absl::StatusOr<std::vector<RecordId>> RestrictedVersionsOf(uint64_t number, Access wanted);
  absl::Status AddEvents(RecordId id, RecordHistory& history);
  absl::Status Store(const Rows& events);
  absl::StatusOr<Bytes> Unseal(uint64_t number, ByteView sealed) const;

  Vault& vault_;
  Database& database_;
  const uint64_t current_;
};

}  // namespace symbolon::office
