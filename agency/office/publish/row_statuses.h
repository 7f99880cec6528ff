#pragma once
// Gathers the revocations, suspensions and reinstatements that a table's status column demands of published records.

#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "office/executor/executor.h"
#include "office/publish/meanwhile.h"
#include "office/publish/publisher.h"
#include "office/publish/table_source.h"

namespace symbolon::office {

class RowStatuses {
 public:
  explicit RowStatuses(Vault& vault) : vault_(vault) {}

  // Returns what the row does to its record, or nothing if its status stays. If other causes keep the record
  // suspended, CarryOut adds or lifts the table's cause without asking. If `may_lift` is false, lifting that
  // cause is returned as an act.
  absl::StatusOr<std::optional<Act>> ActFor(const ImportedRow& row, const Comparison& found,
                                            const RowDecision& decision, bool may_lift);
  // Warns of expired records that a revoked or suspended row may refer to, but does not change. Returns true if the row must
  // be held, for example because it would lift the suspension of an expired record.
  absl::StatusOr<bool> WarnOfExpired(const ImportedRow& row, const Comparison& found,
                                     PublishSummary& summary);
  void Add(Act act, const ImportedRow& row, const Comparison& found, PublishSummary& summary);

  // Returns the question that a person has to confirm, or an empty text if no status changes.
  std::string Question() const;
  void AddTo(Intent& intent) const;
  // Revoke and suspend before the table's rows are attested, and reinstate afterwards: no old version may be
  // valid in between.
  absl::Status CarryOut(Act act, const ApplyStep& step, Meanwhile& meanwhile);
  void WarnOfOtherCauses(PublishSummary& summary) const;
  const TableSource& source() const { return source_; }

 private:
  struct Changes {
    std::vector<RecordId> ids;
    std::vector<uint64_t> lines;
  };
  // Returns the causes of the record that this table may lift, and notes what the row means for the others.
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
  std::optional<absl::flat_hash_set<RecordId>> by_table_;
  absl::flat_hash_set<RecordId> not_valid_;
  std::map<Act, Changes> changes_;
  std::map<Act, Changes> with_other_causes_;  // changes to records that stay suspended for other causes
  Causes remaining_;                          // the other causes of the records whose rows are valid
  std::set<RecordId> returning_;
  std::vector<std::string> shown_;
};

// Returns a text such as "lines 2, 5, ...", with at most 20 numbers.
std::string LinesText(std::span<const uint64_t> lines);

}  // namespace symbolon::office
