#pragma once
// Limits what one source's runs may correct, revoke and reinstate within 24 hours, so that a spoilt table ends few papers
// (docs/specification/office.md#the-limit-of-a-run). With a mapping before version 4, it allows everything and stores nothing.
//
// The first reading of a table only counts. If a kind of change is past the limit, the caller reads the table again, and this
// class then withholds every change of that kind which no person has confirmed.

#include <absl/container/flat_hash_map.h>
#include <absl/container/flat_hash_set.h>

#include <map>
#include <set>
#include <vector>

#include "office/model/run_memory.h"
#include "office/publish/survey.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// The default limit is so many records, and one more for every so many of that type in the office.
inline constexpr uint64_t kLeastChangeLimit = 5, kRecordsPerFurtherChange = 1000;

// Not thread-safe.
class RunLimit {
 public:
  static absl::StatusOr<RunLimit> Read(Vault& vault, const Mapping& mapping, uint64_t now_ms);

  // Call it for each good row, with the decision that would hold without a limit. Returns false if the row must not replace,
  // bring back or end its record or number.
  bool AllowsDecision(const ImportedRow& row, const Comparison& found, const Admission& decision);
  // Returns false if the row must not revoke the record `id`. `is_suspended` says that this source has suspended it before.
  bool AllowsRevoking(const ImportedRow& row, RecordId id, bool is_suspended);
  // Returns false if the row must not lift its source's suspension of the record `id`. `has_inherited` says that the record
  // has taken that suspension over from a duplicate, so that it is an ordinary one.
  bool AllowsLifting(const ImportedRow& row, RecordId id, bool has_inherited);
  // Call it for the revoked or erased records that the run leaves as they are, although AllowsDecision has counted them.
  void ForgetReturns(std::multiset<RecordId> ids);
  // Call it if the row's status holds or is carried out. The row then replaces what earlier tables have said about that.
  void NoteStatus(const ImportedRow& row);
  // Tells whether an earlier run has withheld the revocation of the record `id`, and nobody has brought it back since.
  absl::StatusOr<bool> HasWithheldRevoking(const ImportedRow& row, RecordId id) const;
  // Tells whether the table has listed a record that is valid or suspended.
  bool HasSeenRecords() const { return found_.records > 0; }
  bool IsPast() const { return !past_.empty(); }
  bool Withholds(Act act) const { return past_.contains(act); }

  // Call it after each reading. Returns true if the table must be read again, because a further kind of change is past the
  // limit. A refused table only revokes and suspends. `checksum` is the table's Publication::source.
  absl::StatusOr<bool> EndSurvey(const Survey& survey, uint64_t checksum, bool is_refused);
  // Takes the changes that need no further approval out of the counts of `intent`.
  void ReduceCounts(Intent& intent) const;
  // Call it before the run's first change. It counts the allowed changes, and stores the withheld ones.
  absl::Status Begin(const std::string& table);
  // Call it after the run's last change. It replaces the question for the records that the table lists, and reports it.
  absl::Status Finish(const std::string& table, PublishSummary& summary);
  // For a dry run, this warns if EndSurvey has found changes past the limit.
  void Forecast(PublishSummary& summary) const;

 private:
  // What one reading of the table has found.
  struct Findings {
    // A number without a record has kNoRecord. A correction has the attributes that it changes.
    std::map<Act, std::vector<std::pair<RecordId, SlotSet>>> counted{};
    std::map<Act, uint64_t> exempt{};  // These are confirmed, or lift a suspension for a revocation.
    absl::flat_hash_set<std::tuple<uint64_t, Act, uint64_t>> seen{};
    std::vector<WithheldChange> withheld{};
    std::vector<uint64_t> lines{};      // The first withheld changes are on these lines.
    std::map<size_t, Case> examples{};  // Each key is a place in `withheld`.
    std::map<Act, size_t> example_count{};
    // Of the numbers with a withheld change in the vault, the table states the values of these, and the status of those.
    absl::flat_hash_set<uint64_t> with_values{};
    absl::flat_hash_map<uint64_t, RowStatus> with_status{};
    // Rows still ask for these returns of revoked records, which need `--again` or a clerk.
    absl::flat_hash_set<std::tuple<uint64_t, Act, uint64_t>> still_wanted{};
    std::set<RecordId> return_suspended{};  // These revoked records return, and no suspension is lifted.
    WithheldChange last_return{};           // It is the last allowed return of a revoked record.
    uint64_t records = 0;                   // The table lists so many published records.
  };

  RunLimit(Vault& vault, const Mapping& mapping, uint64_t now_ms)
      : vault_(vault), mapping_(mapping), now_ms_(now_ms) {}

  std::span<const WithheldChange> WithheldFor(uint64_t number) const;
  bool IsConfirmed(const WithheldChange& change) const;
  // Counts or withholds the change, unless it is confirmed.
  bool Allows(const WithheldChange& change, const ImportedRow& row, RecordId id);
  absl::Status CountRecords();
  absl::StatusOr<bool> IsTooMany(uint64_t count);
  std::optional<RunMemory::Table> FindEarlierTable() const;
  absl::StatusOr<bool> ReversesLaterRun(const RunMemory::Table& earlier, Act act);
  uint64_t Limit() const;
  bool IsReplaced(const WithheldChange& earlier) const;
  absl::Status AddWithheld(const std::string& table, RunMemory& memory);

  Vault& vault_;
  const Mapping& mapping_;
  uint64_t now_ms_;
  RunMemory before_;
  uint64_t case_before_ = 0;
  Findings found_;
  std::set<Act> past_;  // the kinds that are withheld
  std::optional<uint64_t> records_;
  uint32_t checksum_ = 0;
  std::vector<Publication> of_same_table_;  // These have this table's short checksum.
  bool is_earlier_table_ = false, is_refused_ = false;
};

}  // namespace symbolon::office
