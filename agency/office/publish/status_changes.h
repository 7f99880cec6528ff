#pragma once
// The revocations, suspensions and reinstatements that a table's status column demands of published records. This is a
// value: RowStatuses fills it, and ApplyStatuses carries it out.

#include <absl/container/flat_hash_set.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "office/model/act.h"
#include "office/model/run_memory.h"
#include "office/publish/publish_summary.h"
#include "office/publish/unapplied_statuses.h"

namespace symbolon::office {

// A record can be suspended for several causes, of which a table's row is one. So a row need not change its status.
enum class StatusEffect : uint8_t {
  kOnlyNoted,         // The record is revoked, or this source has suspended it under another name.
  kChangesStatus,     // A person must confirm it.
  kBesideOtherCause,  // Other causes keep the record suspended anyway.
};

struct PlannedStatus {
  RecordId id{};
  Act act = Act::kSuspend;
  StatusEffect effect = StatusEffect::kChangesStatus;
  uint64_t line = 0;
  uint64_t number = 0;      // the row's MarkOfNumber
  bool is_certain = false;  // A row plainly names the record's holder.
  // Releases up to 0.6.0 may neither have made this change nor shown it to an approver. Its row is in doubt, or it only
  // adds a cause to a suspended record.
  bool is_in_doubt = false;
  bool is_provisional = false;  // It only adds or lifts a provisional suspension.
  // A revocation or suspension takes the place of the source's provisional one.
  RowChange::Meanwhile meanwhile = RowChange::kNotSuspended;
  bool is_of_other_table =
      false;  // That one stands for a held table which this run does not repeat, so an undo brings it back.
  bool is_replaced = false;  // A renewal has replaced this document, so it stays suspended for that.
  // Only the first kMaxShown changes of a status have their row. `whose` describes it to an approver.
  std::shared_ptr<const NumberedRecord> row{};
  std::string whose{};
};

struct StatusChanges {
  std::vector<PlannedStatus> changes{};  // in the order of their rows
  UnappliedStatuses unapplied{};
  std::set<RecordId> returning{};  // The table publishes these revoked or erased records again.
  // This source has suspended these records, and the table still has a row for each that is not valid.
  absl::flat_hash_set<RecordId> not_valid{};
  // The valid rows on these lines lift nothing, because of the table's ground, or because only a list of statuses knows
  // their records.
  std::set<uint64_t> with_graver_ground{}, unconfirmed{};
  // These rows had left their list, and now suspend what a clerk has reinstated.
  std::map<RecordId, UnappliedStatuses::Row> returned{};
  Causes remaining{};  // These causes outlast the table's reinstatements.

  // Drops the reinstatements of a refused table. With `only_certain`, it also drops the changes by rows that do not
  // plainly name their record's holder.
  void KeepOnlyEndings(bool only_certain);
  // Drops the changes for which `is_dropped` is true, and notes them as unapplied. With `why`, each gets a case.
  void Drop(const std::function<bool(const PlannedStatus&)>& is_dropped, std::optional<NotApplied> why);

  // Returns the records that are revoked or suspended.
  absl::flat_hash_set<RecordId> Ended() const;
  // Returns the question that a person has to confirm, or an empty text if no status changes.
  std::string Question() const;
  // Adds the changes to `intent`, the description that a second clerk may have to approve.
  void AddTo(Intent& intent) const;
  // Sets the summary's counts and examples of changed statuses.
  void Report(PublishSummary& summary) const;
  // Warns of records that stay suspended although their rows are valid.
  void WarnOfOtherCauses(PublishSummary& summary) const;
};

}  // namespace symbolon::office
