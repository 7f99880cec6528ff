#include "office/publish/run_limit.h"

#include <absl/container/flat_hash_set.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/publish/earlier_table.h"
#include "office/vault/cases/office_counts.h"
#include "office/vault/cases/run_memories.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostRememberedTables = 10'000;

uint64_t MarkOfChange(const RowChange& change) {
  return change.number ^ change.values;
}

bool Counts(const RunMemory& memory, const RowChanges::OnLine& one) {
  const bool is_known =
      one.change.kind == RowChange::kMisfit && memory.misfits.contains(MarkOfChange(one.change));
  return one.is_counted && !is_known && !IsConfirmed(memory, one.change);
}

// Returns the largest count of a kind that the plan has, together with the runs that share its allowance.
uint64_t MostOfOneKind(const RunMemory& memory, const TablePlan& plan, uint64_t now_ms) {
  std::array<absl::flat_hash_set<uint64_t>, RowChange::kCountedKinds> marks;
  for (const RowChanges::OnLine& one : plan.changes.changes) {
    if (Counts(memory, one)) marks.at(one.change.kind).insert(MarkOfChange(one.change));
  }
  for (const auto& [kind, mark, until_ms] : memory.counted) {
    if (until_ms > now_ms && kind < marks.size() && !marks[kind].empty()) marks[kind].insert(mark);
  }
  return std::ranges::max_element(marks, {}, [](const auto& of_kind) { return of_kind.size(); })->size();
}

uint64_t Allowance(const TableInput& table, uint64_t records, uint64_t days) {
  return table.mapping.change_limit.value_or(DefaultAllowance(records, days));
}

// A confirmation has had its approval, and lifting a provisional suspension needs none.
std::map<Act, uint64_t> ApprovedChanges(const RunMemory& memory, const TablePlan& plan) {
  std::map<Act, uint64_t> counts;
  absl::flat_hash_set<RecordId> returning;
  for (const auto& [change, line, is_counted] : plan.changes.changes) {
    if (!change.act() || !IsConfirmed(memory, change)) continue;
    ++counts[*change.act()];
    if (plan.statuses.returning.contains(change.record)) returning.insert(change.record);
  }
  for (const PlannedStatus& one : plan.statuses.changes) {
    if (one.act == Act::kReinstate && one.effect != StatusEffect::kOnlyNoted)
      counts[one.act] += one.is_provisional || returning.contains(one.id);
  }
  return counts;
}

}  // namespace

absl::Status CheckLimit(Vault& vault, const TableInput& table, TablePlan& plan) {
  // A refused table only revokes and suspends published records.
  if (plan.only_ends) {
    plan.changes.changes.clear();
    plan.changes.new_rows.clear();
  }
  RETURN_IF_ERROR(KeepConfirmedEndings(vault, table, plan));
  plan.changes.AddStatuses(plan.statuses);
  const uint64_t days = table.memory.AllowanceDays(table.now_ms);
  const uint64_t most = MostOfOneKind(table.memory, plan, table.now_ms);
  HoldReason& reason = plan.limit.reason;
  ASSIGN_OR_RETURN(const bool is_earlier_table,
                   plan.only_ends ? false : TakesBackLaterRun(vault, table, plan, reason));
  // The table's own rows usually show that the office has enough records, which saves counting millions of them.
  reason.records = plan.changes.records;
  if (is_earlier_table || most > Allowance(table, reason.records, days)) {
    ASSIGN_OR_RETURN(const uint64_t records, CountRecordsOfType(vault, *table.mapping.type));
    reason.records = std::max(reason.records, records);
  }
  reason.limit = Allowance(table, reason.records, days);
  plan.limit.is_held = is_earlier_table || most > reason.limit;
  plan.limit.approved = ApprovedChanges(table.memory, plan);
  return absl::OkStatus();
}

bool MaySuspendProvisionally(const TableInput& table, const TablePlan& plan, uint64_t count, uint64_t added) {
  const uint64_t earlier = std::ranges::count_if(table.memory.counted, [&](const RunMemory::Counted& one) {
    return one.kind == RowChange::kProvisional && one.until_ms > table.now_ms;
  });
  const uint64_t allowance = Allowance(table, plan.limit.reason.records, kMostAllowanceDays);
  return table.mapping.only_statuses || std::max(count, earlier + added) <= allowance;
}

absl::Status UseAllowance(Vault& vault, const TableInput& table, const TablePlan& plan) {
  const auto count = [&](RunMemory& memory) -> absl::Status {
    if (MostOfOneKind(memory, plan, table.now_ms) > plan.limit.reason.limit)
      return WithReason(absl::AbortedError("nothing was changed, because another run of this source has "
                                           "changed records meanwhile. Publish the table again"),
                        kChangedMeanwhile);
    std::erase_if(memory.counted,
                  [&](const RunMemory::Counted& one) { return one.until_ms <= table.now_ms; });
    for (const RowChanges::OnLine& one : plan.changes.changes) {
      if (Counts(memory, one))
        memory.counted.push_back(
            {one.change.kind, MarkOfChange(one.change), table.now_ms + kAllowanceSharedMs});
    }
    return absl::OkStatus();
  };
  if (plan.changes.changes.empty()) return absl::OkStatus();
  return RunMemories(vault, *table.mapping.type, vault.log().office())
      .Change(table.memory.source, count)
      .status();
}

void NoteRun(const TableInput& table, const TablePlan& plan, RunMemory& memory) {
  const uint32_t checksum = plan.survey.checksum_of_cells;
  const bool has_acted = !plan.only_ends || plan.summary.publication != 0;
  if (has_acted && std::ranges::count(memory.tables, checksum, &RunMemory::Table::checksum) == 0)
    memory.tables.push_back({checksum, table.now_ms, plan.summary.publication});
  if (memory.tables.size() > kMostRememberedTables) memory.tables.erase(memory.tables.begin());
  plan.listed.NoteLastListed(memory);
  if (plan.only_ends) return;
  if (table.now_ms >= memory.shared_until_ms) {
    memory.shared_days = memory.AllowanceDays(table.now_ms);
    memory.shared_until_ms = table.now_ms + kAllowanceSharedMs;
  }
  memory.last_table_ms = table.now_ms;
  for (const RowChanges::OnLine& one : plan.changes.changes) {
    if (one.change.kind == RowChange::kMisfit) memory.misfits.insert(MarkOfChange(one.change));
  }
}

}  // namespace symbolon::office
