#pragma once
// Tracks the comparison of death notices with the vault's records: which notices are queued, and which matching
// records a clerk has already been shown. A comparison can thus be repeated at any time, outside the write lock, and
// asks a clerk only about new matches.

#include <absl/status/statusor.h>

#include <vector>

#include "office/rules/people.h"
#include "office/vault/records/vault_with_records.h"

namespace symbolon::office {

// A queued comparison of one notice with the records.
struct DueComparison {
  uint64_t notice = 0;
  uint64_t round = 0;      // This grows whenever the comparison is queued again.
  bool is_unread = false;  // No clerk has been asked since the notice arrived or changed.
};

// The class is cheap to make, and not thread-safe. Methods that write need a transaction.
class NoticeMatches {
 public:
  explicit NoticeMatches(VaultWithRecords& vault);

  // These queue the comparison of one notice, and of all notices.
  absl::Status Demand(uint64_t notice);
  absl::Status DemandAll();
  // Forgets the notice's matches, and queues its comparison with `is_unread` set.
  absl::Status Reset(uint64_t notice);
  // Returns up to `most` queued comparisons, starting at the notice number `first`.
  absl::StatusOr<std::vector<DueComparison>> Due(uint64_t first, uint64_t most);
  // Dequeues a comparison. Returns false if the comparison was queued again, or done by another program. The caller
  // must then discard the matches that it has found.
  absl::StatusOr<bool> Settle(const DueComparison& due);

  // Stores that the notice matches this record. `is_decided` means that no clerk needs to review the match. Returns
  // false if the match was already stored.
  absl::StatusOr<bool> Add(uint64_t notice, RecordIdentity record, bool is_decided);
  // Marks the match as decided by a clerk, so that the office's later tasks for this notice do not cover it again.
  absl::Status SetDecided(uint64_t notice, RecordId version);
  absl::StatusOr<bool> IsDecided(uint64_t notice, RecordId version);
  // These write and read a clerk's decision that the record is not the deceased's. The decision holds until the
  // notice or the record is corrected.
  absl::Status SetOtherPerson(uint64_t notice, RecordId version);
  absl::StatusOr<bool> IsOtherPerson(uint64_t notice, RecordId version);
  // Returns the newest versions of the records that match the notice, or that the notice has suspended.
  absl::StatusOr<std::vector<RecordId>> Of(uint64_t notice);

  // Indexes a partner's notice by the deceased's names and numbers, until the notice's content is destroyed.
  absl::Status Index(uint64_t notice, const NamedPerson& deceased);
  // Returns the partners' notices that are indexed under the names or numbers of `person`.
  absl::StatusOr<std::vector<uint64_t>> About(const NamedPerson& person);
  // Tells whether the vault has at least `count` notices.
  absl::StatusOr<bool> HasNotices(uint64_t count);

  // Updates the matches for a batch of new record versions. If a record now describes another person, a clerk must
  // review it again. Call this while the replaced versions can still be read.
  absl::Status NoteVersions(const VaultBatch& batch);
  // Tells whether a version that is reported to a partner has later versions, and all of them have the same values.
  absl::StatusOr<bool> WasOnlyReissued(RecordId version);

 private:
  absl::Status NoteVersion(RecordId id, const HeldRecord& held);

  VaultWithRecords& vault_;
  Database& database_;
};

}  // namespace symbolon::office
