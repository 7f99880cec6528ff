#pragma once
// Finds what the status of each row demands of its published record, and queues that in StatusChanges.

#include <absl/container/flat_hash_set.h>
#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "office/publish/listed_rows.h"
#include "office/publish/publish_options.h"
#include "office/publish/status_changes.h"
#include "office/publish/survey.h"
#include "office/rules/admit.h"

namespace symbolon::office {

class RowStatuses {
 public:
  // What a row's status would do to its record.
  struct Demand {
    Act act = Act::kSuspend;
    StatusEffect effect = StatusEffect::kChangesStatus;
    Causes remaining{};  // With kBesideOtherCause, these are the other causes.
    // The following are as in PlannedStatus.
    RowChange::Meanwhile meanwhile = RowChange::kNotSuspended;
    bool is_provisional = false, is_replaced = false;
  };

  RowStatuses(Vault& vault, ListedRows& listed, const RunMemory& runs, StatusChanges& queue)
      : vault_(vault), listed_(listed), runs_(runs), queue_(queue) {}

  // Returns what the row demands, if anything. `may_return` says that the row asks to publish a revoked record again.
  absl::StatusOr<std::optional<Demand>> DemandOf(const ImportedRow& row, const Comparison& found,
                                                 bool may_return);
  // Warns of records past their retention period that a revoked or suspended row may refer to, but does not change.
  // Returns true if the row must wait for a clerk, for example because it would lift the suspension of an expired
  // record.
  absl::StatusOr<bool> WarnOfExpired(const ImportedRow& row, const Comparison& found,
                                     PublishSummary& summary);
  // Call it for each row. It queues the demand if the admission allows that.
  void Add(std::optional<Demand> demand, const RowInWork& row, const Comparison& found,
           const Admission& admission);
  // Takes a row that is refused for a mistake, or as another person's. Returns true if its suspension or revocation reaches
  // its record all the same, or holds already. Otherwise the records that it may mean are noted as unapplied.
  absl::StatusOr<bool> AddRefused(const ImportedRow& row, const TableRow& cells);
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

 private:
  // Returns the record's causes of suspension that this table may lift.
  absl::StatusOr<Causes> OwnCauses(const ImportedRow& row, RecordId id);
  // These work like DemandOf, for a record that stays revoked, and for any other.
  std::optional<Demand> DemandWhileRevoked(RowStatus status, const StoredVersion& revoked);
  absl::StatusOr<std::optional<Demand>> DemandOfCause(const ImportedRow& row, RecordId id, bool stays_red);
  absl::Status AddRefusedOfRevoked(const ImportedRow& row, const TableRow& cells, RecordId id);
  void Queue(Demand demand, const ImportedRow& row, PlannedStatus change);

  Vault& vault_;
  ListedRows& listed_;
  const RunMemory& runs_;
  StatusChanges& queue_;
  // By record and act, these are the places of the queued suspensions and revocations.
  std::map<std::pair<RecordId, Act>, size_t> endings_;
  absl::flat_hash_set<RecordId> lifted_;  // A list may have several valid rows for one record.
  // The records that any table has suspended; loaded on first use.
  std::optional<absl::flat_hash_set<RecordId>> by_table_;
  std::vector<RecordId> revoked_again_;
  size_t shown_ = 0;  // So many queued changes have their row.
};

// Returns the record whose status a row would change, or kNoRecord.
RecordId RecordOfRow(const Comparison& found);

// Returns those of a record's causes that the author's table may lift.
Causes LiftableByTable(const Author& author, Causes causes);

}  // namespace symbolon::office
