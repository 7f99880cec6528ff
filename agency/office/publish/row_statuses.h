#pragma once
// Gathers the revocations, suspensions and reinstatements that a table's status column demands of published records.

#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "office/executor/executor.h"
#include "office/publish/concurrent_changes.h"
#include "office/publish/listed_rows.h"
#include "office/publish/publish_options.h"
#include "office/publish/run_limit.h"
#include "office/publish/table_source.h"
#include "office/publish/unapplied_statuses.h"

namespace symbolon::office {

class RowStatuses {
 public:
  // What a row's status would do to its record. A record can be suspended for several causes, and a table's row is one.
  struct Demand {
    enum Kind : uint8_t {
      kChangesStatus,     // A person must confirm it.
      kBesideOtherCause,  // Other causes keep the record suspended anyway.
      kOnlyNoted,         // The record is revoked, or this source has suspended it under another name.
    };
    Act act = Act::kSuspend;
    Kind kind = kChangesStatus;
    Causes remaining{};  // With kBesideOtherCause, these are the other causes.
    Causes own{};        // For a revocation, these are the source's own causes.

    // A job that may not change statuses must refuse the row.
    bool NeedsPerson() const {
      return kind == kChangesStatus || (kind == kBesideOtherCause && act == Act::kReinstate);
    }
  };

  RowStatuses(Vault& vault, TableSource& source, ListedRows& listed, RunLimit& limit)
      : vault_(vault), source_(source), listed_(listed), limit_(limit) {}

  RunLimit& limit() { return limit_; }

  // Returns what the row demands, if anything. `may_return` says that the row asks to publish a revoked record again.
  absl::StatusOr<std::optional<Demand>> DemandOf(const ImportedRow& row, const Comparison& found,
                                                 bool may_return);
  // Warns of records past their retention period that a revoked or suspended row may refer to, but does not change.
  // Returns true if the row must wait for a clerk, for example because it would lift the suspension of an expired
  // record.
  absl::StatusOr<bool> WarnOfExpired(const ImportedRow& row, const Comparison& found,
                                     PublishSummary& summary);
  // Call it for each row. It queues the demand if the admission allows that, and counts it in `summary`.
  void Add(std::optional<Demand> demand, const RowInWork& row, const Comparison& found,
           const Admission& admission, PublishSummary& summary);
  // Takes a row that is refused for a mistake, or as another person's. Returns true if its suspension or revocation reaches
  // its record all the same, or holds already. Otherwise the records that it may mean are noted as unapplied.
  absl::StatusOr<bool> AddRefused(const ImportedRow& row, const TableRow& cells, bool changes_statuses,
                                  PublishSummary& summary);
  // Returns the revoked records that such rows revoke too.
  const std::vector<RecordId>& revoked_again() const { return revoked_again_; }
  // Tells whether a clerk has taken back what this very row has done before. The row then only gets a case.
  absl::StatusOr<bool> IsOverruled(const std::optional<Demand>& demand, const ImportedRow& row,
                                   const TableRow& cells, RecordId id);
  // Returns the warning for such a row, unless a clerk has answered its case.
  absl::StatusOr<std::vector<RecordProblem>> WarningsOfOverruled(const Demand& demand, const RowInWork& row,
                                                                 RecordId id);
  // Takes a valid or short row of a list of statuses whose number no record has, and returns its warnings.
  absl::StatusOr<std::vector<RecordProblem>> AddUnknown(const ImportedRow& row);
  // Call it if the table is refused. It drops the reinstatements, and with `only_certain` also the changes by rows that do
  // not plainly name their record's holder.
  void KeepOnlyEndings(bool only_certain, PublishSummary& summary);
  // These concern the queued changes that releases up to 0.6.0 may neither have made nor shown to an approver: those by rows in
  // doubt, and a further cause for a suspended record.
  bool HasChangesInDoubt() const { return !in_doubt_.empty(); }
  void DropChangesInDoubt(PublishSummary& summary);
  // Notes all queued changes as unapplied, and drops them.
  void DropAll(PublishSummary& summary);
  // Tells whether a suspension or revocation of this record is queued.
  bool Ends(RecordId id) const {
    return endings_.contains({id, Act::kRevoke}) || endings_.contains({id, Act::kSuspend});
  }
  const UnappliedStatuses& unapplied() const { return unapplied_; }
  bool HasChanges() const { return !changes_.empty() || !with_other_causes_.empty() || !unasked_.empty(); }

  // Returns the question that a person has to confirm, or an empty text if no status changes.
  std::string Question() const;
  // Adds the queued changes to `intent`, the description that a second clerk may have to approve.
  void AddTo(Intent& intent) const;
  // Applies the collected changes of the kind `act`. Call it to revoke and suspend before the table's rows are
  // attested, and to reinstate afterwards, so that no outdated version is valid in between.
  absl::Status CarryOut(Act act, const ApplyStep& step, ConcurrentChanges& concurrent);
  // Warns of records that stay suspended although their rows are valid. That another source has suspended one is
  // ordinary, unless a clerk must still say whether that is this source.
  void WarnOfOtherCauses(PublishSummary& summary) const;

 private:
  struct Changes {
    std::vector<RecordId> ids;
    std::vector<uint64_t> lines;
  };
  // Returns the record's causes of suspension that this table may lift. For a valid row, it also remembers the causes
  // that other sources' tables have set.
  absl::StatusOr<Causes> OwnCauses(const ImportedRow& row, RecordId id);
  // Returns those causes of a record that this table may lift.
  Causes Liftable(Causes causes) const;
  // These work like DemandOf, for a record that stays revoked, and for any other.
  std::optional<Demand> DemandWhileRevoked(RowStatus status, const StoredVersion& revoked);
  absl::StatusOr<std::optional<Demand>> DemandOfCause(const ImportedRow& row, RecordId id, bool stays_red);
  absl::Status AddRefusedOfRevoked(const ImportedRow& row, const TableRow& cells, RecordId id);
  // Past the limit, it queues a suspension in place of a revocation, and no reinstatement.
  void Queue(Demand demand, const ImportedRow& row, RecordId id, bool is_certain, PublishSummary& summary);
  // Drops the queued changes for which `is_dropped` is true. With `why`, each gets a case.
  void Drop(const std::function<bool(RecordId, Act)>& is_dropped, std::optional<NotApplied> why,
            PublishSummary& summary);
  Cause CauseInPlaceOfRevoking() const;
  // A suspension adds `cause`.
  absl::Status AddToPlan(Act act, RecordId newest, const Cause& cause, StatusDecisions& statuses);
  std::vector<RecordId> IdsFor(Act act) const;

  Vault& vault_;
  TableSource& source_;
  ListedRows& listed_;
  RunLimit& limit_;
  UnappliedStatuses unapplied_;
  // For each queued suspension and revocation, this says whether a row plainly names the record's holder.
  std::map<std::pair<RecordId, Act>, bool> endings_;
  std::set<std::pair<RecordId, Act>> in_doubt_;
  absl::flat_hash_set<RecordId> in_place_of_revoking_;  // These are suspended because of the limit.
  // The rows on these lines are valid, but only this list of statuses knows their suspended records.
  std::set<uint64_t> unconfirmed_;
  // These records only gain or lose this table's cause, and keep their status.
  std::map<Act, std::vector<RecordId>> unasked_;
  // The rows on these lines are valid, but the source with this name has suspended their records.
  std::map<std::string, std::vector<uint64_t>> not_lifted_;
  // The rows on these lines are valid, but this table's ground does not lift what their source has suspended them for.
  std::set<uint64_t> with_graver_ground_;
  absl::flat_hash_set<RecordId> lifted_;  // A list may have several valid rows for one record.
  // The records that any table has suspended; loaded on first use.
  std::optional<absl::flat_hash_set<RecordId>> by_table_;
  // The records that this source has suspended, and for which the table still has a row that is not valid.
  absl::flat_hash_set<RecordId> not_valid_;
  std::map<Act, Changes> changes_;
  std::map<Act, Changes> with_other_causes_;  // changes to records that stay suspended for other causes
  Causes remaining_;                          // the other causes of the records whose rows are valid
  std::set<RecordId> returning_;              // revoked or erased records that the table publishes again
  std::vector<RecordId> revoked_again_;
  // Descriptions of PublishSummary::status_changes, for the approver.
  std::vector<std::string> shown_;
};

// Returns the record whose status a row would change, or kNoRecord.
RecordId RecordOfRow(const Comparison& found);

// Returns a text such as "lines 2, 5, ...", with at most 20 numbers.
std::string LinesText(std::span<const uint64_t> lines);

}  // namespace symbolon::office
