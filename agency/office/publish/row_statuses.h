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
#include "office/publish/publisher.h"
#include "office/publish/table_source.h"

namespace symbolon::office {

class RowStatuses {
 public:
  explicit RowStatuses(Vault& vault) : vault_(vault) {}

  // Returns the status change that the row demands and that a person must confirm, or nullopt. A record can be
  // suspended for several causes, and a table's row is one possible cause. If other causes keep the record suspended
  // anyway, adding or removing the table's cause needs no confirmation: the function queues that change for CarryOut,
  // and returns nullopt. The exception is a removal while `may_lift` is false, for which it returns Act::kReinstate.
  absl::StatusOr<std::optional<Act>> ActFor(const ImportedRow& row, const Comparison& found,
                                            const RowDecision& decision, bool may_lift);
  // Warns of records past their retention period that a revoked or suspended row may refer to, but does not change.
  // Returns true if the row must wait for a clerk, for example because it would lift the suspension of an expired
  // record.
  absl::StatusOr<bool> WarnOfExpired(const ImportedRow& row, const Comparison& found,
                                     PublishSummary& summary);
  // Queues a change that ActFor has returned, and counts it in `summary`.
  void Add(Act act, const ImportedRow& row, const Comparison& found, PublishSummary& summary);

  // Returns the question that a person has to confirm, or an empty text if no status changes.
  std::string Question() const;
  // Adds the queued changes to `intent`, the description that a second clerk may have to approve.
  void AddTo(Intent& intent) const;
  // Applies the collected changes of the kind `act`. Call it to revoke and suspend before the table's rows are
  // attested, and to reinstate afterwards, so that no outdated version is valid in between.
  absl::Status CarryOut(Act act, const ApplyStep& step, ConcurrentChanges& concurrent);
  // Warns of records that stay suspended although their rows are valid.
  void WarnOfOtherCauses(PublishSummary& summary) const;
  // Returns the table's source, which is the system that has exported the table.
  const TableSource& source() const { return source_; }

 private:
  struct Changes {
    std::vector<RecordId> ids;
    std::vector<uint64_t> lines;
  };
  // Returns the record's causes of suspension that this table may lift. For a valid row, it also remembers the causes
  // that other sources' tables have set.
  absl::StatusOr<Causes> OwnCauses(const ImportedRow& row, RecordId id);
  // Works like ActFor, for a row that is left out because its record is revoked.
  absl::StatusOr<std::optional<Act>> ActForRevoked(RowStatus status, const StoredVersion& revoked,
                                                   bool may_lift);
  absl::Status AddToPlan(Act act, RecordId newest, StatusDecisions& statuses);
  std::vector<RecordId> IdsFor(Act act) const;

  Vault& vault_;
  TableSource source_{vault_};
  // These records only gain or lose this table's cause, and keep their status.
  std::map<Act, std::vector<RecordId>> unasked_;
  // The rows on these lines are valid, but another source has suspended their records.
  std::vector<uint64_t> not_lifted_;
  // The records that any table has suspended; loaded on first use.
  std::optional<absl::flat_hash_set<RecordId>> by_table_;
  // The records that this source has suspended, and for which the table still has a row that is not valid.
  absl::flat_hash_set<RecordId> not_valid_;
  std::map<Act, Changes> changes_;
  std::map<Act, Changes> with_other_causes_;  // changes to records that stay suspended for other causes
  Causes remaining_;                          // the other causes of the records whose rows are valid
  std::set<RecordId> returning_;              // revoked or erased records that the table publishes again
  // Descriptions of the first changes, for the approver.
  std::vector<std::string> shown_;
};

// Returns a text such as "lines 2, 5, ...", with at most 20 numbers.
std::string LinesText(std::span<const uint64_t> lines);

// Makes the summary of a table that is refused as a whole say which of its status changes have not taken effect.
void ReportStatusesNotApplied(PublishSummary& summary);

}  // namespace symbolon::office
