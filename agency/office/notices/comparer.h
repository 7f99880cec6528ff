#pragma once
// Compares deaths with the other records, in both directions, and gives a task to each office that has a new match. It
// changes no record, and searches outside transactions, so it keeps no writer waiting.

#include <absl/status/statusor.h>

#include <optional>
#include <set>
#include <vector>

#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {

// Returns the notice's record, as far as it is disclosed, or nothing if it was destroyed.
absl::StatusOr<std::optional<identity::Record>> EventOf(Vault& vault, const StoredNotice& notice);
// Returns the office that owns the record now, even if it has expired, or the whole agency if it was erased.
absl::StatusOr<OfficeId> OfficeToAskAbout(Vault& vault, RecordId id);

// Not thread-safe.
class DeathComparer {
 public:
  explicit DeathComparer(Vault& vault) : vault_(vault), store_(vault), matches_(vault) {}

  // Queues a comparison of the deaths that up to `most` new or corrected records may concern. Returns false
  // if more are left.
  absl::StatusOr<bool> ReadNewRecords(uint64_t most);
  // Runs up to `most` of the queued comparisons, from the notice `first` on. Returns false if more are left.
  absl::StatusOr<bool> CompareDue(uint64_t most, uint64_t first = 0);
  // Returns the attested, unrevoked births and documents, of all offices, that may belong to the record's subject.
  absl::StatusOr<std::vector<PersonMatch>> MatchesOf(const identity::Record& record, ByteView passport = {});
  // Returns the expired records whose numbers a death states. Their names are gone, so each has only its
  // type, number and owner.
  absl::StatusOr<std::vector<PersonMatch>> ExpiredMatchesOf(const StoredNotice& notice,
                                                            const identity::Record& death);

 private:
  absl::Status FindNoticesFor(const HeldRecord& held, std::set<uint64_t>& notices);
  absl::StatusOr<std::vector<PersonMatch>> Candidates(const StoredNotice& notice);
  absl::StatusOr<bool> NeedsReader(const StoredNotice& notice);
  absl::StatusOr<bool> MayHaveLostMark(RecordId id);
  absl::Status IndexIfOfPartner(const StoredNotice& notice);
  absl::Status AskOffices(const DueComparison& due, const std::vector<PersonMatch>& candidates);

  Vault& vault_;
  NoticeStore store_;
  NoticeMatches matches_;
};

}  // namespace symbolon::office
