#include "office/publish/earlier_table.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

// Earlier releases have left only the short checksum of each publication. Among those of many years, one would fit by chance.
constexpr uint64_t kShortChecksumLastsMs = kMsOfHour * 24 * 366;

// Returns the publications with the table's short checksum.
absl::StatusOr<std::vector<Publication>> SimilarRuns(Vault& vault, const TableInput& table,
                                                     const TablePlan& plan) {
  return Publications(vault).OfTable(plan.run.checksum(),
                                     table.now_ms - std::min(table.now_ms, kShortChecksumLastsMs));
}

std::optional<RunMemory::Table> FindEarlierRun(const Source& source, const TableInput& table,
                                               uint32_t checksum, const std::vector<Publication>& similar) {
  const std::vector<RunMemory::Table>& tables = table.memory.tables;
  std::optional<RunMemory::Table> earlier;
  const auto known = std::ranges::find(tables, checksum, &RunMemory::Table::checksum);
  if (known != tables.end()) earlier = *known;
  for (const Publication& one : similar) {
    const bool has_long_checksum = std::ranges::count(tables, one.number, &RunMemory::Table::publication) > 0;
    if (!has_long_checksum && one.type->name == table.mapping.type->name &&
        (!earlier || one.time_ms <= earlier->time_ms) && source.HasId(IdOfSource(one.source_name)))
      return RunMemory::Table{checksum, one.time_ms, one.number};
  }
  return earlier;
}

bool Reverses(const RowChange& change, const RecordEvent& event) {
  if (change.kind == RowChange::kCorrection) {
    return event.kind == RecordEvent::kCorrected &&
           std::ranges::any_of(change.attributes,
                               [&](const auto& one) { return event.values.contains(one.slot); });
  }
  if (change.kind == RowChange::kLifting)
    return event.kind == RecordEvent::kSuspended || event.kind == RecordEvent::kStillSuspended;
  if (change.kind == RowChange::kSuspension) return event.kind == RecordEvent::kReinstated;
  return change.kind == RowChange::kRevocation && event.kind == RecordEvent::kReturned;
}

}  // namespace

absl::StatusOr<bool> TakesBackLaterRun(Vault& vault, const TableInput& table, const TablePlan& plan,
                                       HoldReason& reason) {
  if (table.mapping.only_statuses || plan.changes.changes.empty()) return false;
  Publications publications(vault);
  const Source& source = vault.log().author().source;
  ASSIGN_OR_RETURN(const std::vector<Publication> similar, SimilarRuns(vault, table, plan));
  const auto earlier = FindEarlierRun(source, table, plan.survey.checksum_of_cells, similar);
  if (!earlier) return false;
  for (const auto& [change, line, is_counted] : plan.changes.changes) {
    if (change.record == kNoRecord || IsConfirmed(table.memory, change)) continue;
    ASSIGN_OR_RETURN(const RecordHistory history, publications.HistoryOf(change.record));
    for (const RecordEvent& event : history) {
      if (!Reverses(change, event) || event.is_undone || event.publication == 0 ||
          !source.HasId(IdOfSource(event.source_name)))
        continue;
      // A corrected mapping may read the same table differently.
      if (std::ranges::count(similar, event.publication, &Publication::number) > 0) continue;
      const absl::StatusOr<Publication> later = publications.Get(event.publication);
      if (absl::IsNotFound(later.status())) continue;  // It is another office's.
      RETURN_IF_ERROR(later.status());
      if (std::pair(later->time_ms, later->number) <= std::pair(earlier->time_ms, earlier->publication))
        continue;
      reason.earlier_ms = earlier->time_ms;
      reason.later = {later->name, later->time_ms};
      return true;
    }
  }
  return false;
}

absl::Status KeepConfirmedEndings(Vault& vault, const TableInput& table, TablePlan& plan) {
  if (table.mapping.only_statuses || table.memory.held.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<Publication> similar, SimilarRuns(vault, table, plan));
  if (!FindEarlierRun(vault.log().author().source, table, plan.survey.checksum_of_cells, similar))
    return absl::OkStatus();
  const auto contradicts_person = [&](const PlannedStatus& one) {
    if (one.act != Act::kReinstate || !one.is_provisional) return false;
    for (const RowChange& row : table.memory.HeldFor(one.number)) {
      if (row.state != RowChange::kConfirmed || !row.EndsRecord()) continue;
      plan.changes.still_wanted.insert(row.Key());
      return true;
    }
    return false;
  };
  plan.statuses.Drop(contradicts_person, std::nullopt);
  return absl::OkStatus();
}

}  // namespace symbolon::office
