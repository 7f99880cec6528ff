#pragma once
// Matches new deaths against stored records, and new records against known deaths. Each office that owns a newly
// matched record gets a task. The comparison changes no record, and searches outside transactions, so it blocks no
// writer.

#include <absl/status/statusor.h>

#include <optional>
#include <set>
#include <vector>

#include "office/vault/notices/notice_matches.h"
#include "office/vault/notices/notice_store.h"
#include "office/vault/search/people_index.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Returns the disclosed attributes of the death, birth or marriage that a notice reports, or nothing if they were
// destroyed.
absl::StatusOr<std::optional<identity::Record>> EventOf(Vault& vault, const StoredNotice& notice);
// Returns the office that now owns the record, even if the record has expired. Returns kWholeAgency for an erased
// record.
absl::StatusOr<OfficeId> OfficeToAskAbout(Vault& vault, RecordId id);

// Not thread-safe.
class DeathComparer {
 public:
  explicit DeathComparer(Vault& vault) : vault_(vault), store_(vault), matches_(vault) {}

  // Reads up to `most` new or corrected records, and queues a comparison for each death that may match them. Returns
  // false if more records are left.
  absl::StatusOr<bool> ReadNewRecords(uint64_t most);
  // Runs up to `most` of the queued comparisons, from the notice `first` on. Returns false if more are left.
  absl::StatusOr<bool> CompareDue(uint64_t most, uint64_t first = 0);
  // Returns the attested, unrevoked births and documents, of all offices, that may belong to the record's subject.
  absl::StatusOr<std::vector<PersonMatch>> MatchesOf(const identity::Record& record, ByteView passport = {});
  // Returns the records past their retention period whose numbers appear in `death`. Their names were destroyed, so
  // each result has only a type, a number and an owner.
  absl::StatusOr<std::vector<PersonMatch>> ExpiredMatchesOf(const StoredNotice& notice,
                                                            const identity::Record& death);

 private:
  absl::Status FindNoticesFor(const HeldRecord& held, std::set<uint64_t>& notices);
  absl::StatusOr<std::vector<PersonMatch>> Candidates(const StoredNotice& notice);
  // Tells whether a clerk must read the notice even if it matches no record.
  absl::StatusOr<bool> NeedsReader(const StoredNotice& notice);
  // Tells whether the record is suspended and was restored from a backup. The backup may lack the link (DeathMark)
  // between the record and a confirmed death.
  absl::StatusOr<bool> MayHaveLostMark(RecordId id);
  // If the notice is a partner agency's report of a death, indexes it by the deceased's names and numbers.
  absl::Status IndexIfOfPartner(const StoredNotice& notice);
  // Stores the matches, and creates a review task for each office that owns a new, undecided match.
  absl::Status AskOffices(const DueComparison& due, const std::vector<PersonMatch>& candidates);

  Vault& vault_;
  NoticeStore store_;
  NoticeMatches matches_;
};

}  // namespace symbolon::office
