#include "office/publish/held_rows.h"

#include <absl/strings/str_join.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/model/waiting_changes.h"
#include "office/publish/lines_text.h"
#include "office/publish/run_limit.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/records/causes.h"

namespace symbolon::office {
namespace {

using ChangeKeys = absl::flat_hash_set<RowChanges::Key>;

absl::StatusOr<bool> IsSuspendedProvisionally(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, id));
  return std::ranges::any_of(suspension.causes, [&](const Cause& cause) {
    return cause.is_provisional && vault.log().author().source.HasName(cause.source);
  });
}

// A clerk who has lifted a provisional suspension has overruled it, but only until the question is answered.
bool WasOverruled(const RunMemory& memory, const PlannedStatus& status) {
  const RowChange* const held = memory.FindHeld(ChangeOfStatus(status));
  return held != nullptr && held->meanwhile == RowChange::kProvisionally;
}

bool IsHeldNow(const TablePlan& plan, const RowChange& change) {
  return plan.limit.is_held || plan.withheld.contains(change.Key());
}

// A person may have confirmed a row while the table was read.
absl::Status AddHeldRows(Vault& vault, const TableInput& table, TablePlan& plan, RunMemory& memory) {
  const auto place = static_cast<uint32_t>(memory.held_tables.size());
  std::vector<RowChange> rows;
  const auto hold = [&](RowChange row) -> absl::Status {
    row.table = place;
    row.needs_table = plan.limit.is_held;
    if (const RowChange* const same = memory.FindHeld(row)) {
      if (same->state == RowChange::kConfirmed) row.state = same->state;
      if (same->meanwhile == RowChange::kProvisionally) row.meanwhile = same->meanwhile;
    }
    if (auto example = plan.changes.examples.extract(row.Key());
        example && row.state == RowChange::kWaiting) {
      ASSIGN_OR_RETURN(row.example, Cases(vault).AddExample(std::move(example.mapped())));
    }
    rows.push_back(std::move(row));
    return absl::OkStatus();
  };
  for (const RowChanges::OnLine& one : plan.changes.changes) {
    if (IsHeldNow(plan, one.change)) RETURN_IF_ERROR(hold(one.change));
  }
  for (size_t i = 0; plan.limit.is_held && i < plan.changes.new_rows.size(); ++i)
    RETURN_IF_ERROR(hold({.number = plan.changes.new_rows[i], .kind = RowChange::kNewRow}));
  if (rows.empty()) return absl::OkStatus();
  memory.held_tables.push_back({table.options.TableName(), table.now_ms});
  if (plan.limit.is_held || memory.InQuestion().empty()) memory.reason = plan.limit.reason;
  // Of equal rows, the first stays.
  memory.held.insert(memory.held.begin(), std::make_move_iterator(rows.begin()),
                     std::make_move_iterator(rows.end()));
  return absl::OkStatus();
}

// Returns the keys of the plan's changes that are held, or those of its other changes.
ChangeKeys KeysOfChanges(const TablePlan& plan, bool are_held) {
  ChangeKeys keys;
  for (const RowChanges::OnLine& one : plan.changes.changes) {
    if (IsHeldNow(plan, one.change) == are_held) keys.insert(one.change.Key());
  }
  for (size_t i = 0; are_held && plan.limit.is_held && i < plan.changes.new_rows.size(); ++i)
    keys.emplace(plan.changes.new_rows[i], RowChange::kNewRow, 0);
  return keys;
}

// A run repeats a held table if it makes all changes of that table, and a person has confirmed them.
void MarkEndingsOfOtherTables(const RunMemory& memory, TablePlan& plan) {
  if (memory.held.empty()) return;
  const ChangeKeys applied = KeysOfChanges(plan, false);
  std::set<uint32_t> other_tables;
  for (const RowChange& row : memory.held) {
    if (row.kind < RowChange::kMisfit &&
        (row.state == RowChange::kWaiting ||
         (row.state == RowChange::kConfirmed && !applied.contains(row.Key()))))
      other_tables.insert(row.table);
  }
  for (PlannedStatus& one : plan.statuses.changes) {
    if (one.meanwhile != RowChange::kProvisionally) continue;
    const RowChange* const held = memory.FindHeld(ChangeOfStatus(one));
    one.is_of_other_table = held == nullptr || other_tables.contains(held->table);
  }
}

// A change of status has no point once its record is revoked.
absl::StatusOr<bool> HasLostItsPoint(Vault& vault, const RowChange& row) {
  if (row.kind == RowChange::kProvisional) return true;
  if (!row.EndsRecord()) return false;
  ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(row.record));
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(newest));
  return version.standing != Standing::kValid;
}

// A provisional suspension that outlasts its row stays in the question, so that an answer can lift it.
absl::Status DropReplacedRows(Vault& vault, const TablePlan& plan, RunMemory& memory) {
  if (memory.held.empty()) return absl::OkStatus();
  const ChangeKeys held = KeysOfChanges(plan, true), applied = KeysOfChanges(plan, false);
  absl::flat_hash_set<uint64_t> ending;
  for (const auto& [number, kind, values] : held) {
    if (kind == RowChange::kRevocation || kind == RowChange::kSuspension) ending.insert(number);
  }
  for (RowChange& row : std::exchange(memory.held, {})) {
    const bool is_listed = !plan.only_ends && plan.changes.listed.contains(row.number);
    bool stays = held.contains(row.Key());
    if (!stays && !applied.contains(row.Key()) &&
        (!is_listed || plan.changes.still_wanted.contains(row.Key()))) {
      ASSIGN_OR_RETURN(const bool is_pointless, HasLostItsPoint(vault, row));
      stays = !is_pointless;
      memory.is_overdue |= stays && row.state != RowChange::kWaiting && !plan.only_ends;
    }
    if (!stays && row.meanwhile == RowChange::kProvisionally && !ending.contains(row.number)) {
      ASSIGN_OR_RETURN(stays, IsSuspendedProvisionally(vault, row.record));
      row = {.number = row.number,
             .kind = RowChange::kProvisional,
             .record = row.record,
             .meanwhile = row.meanwhile,
             .table = row.table};
    }
    if (stays) memory.held.push_back(std::move(row));
  }
  return absl::OkStatus();
}

// The suspensions may have needed a confirmation or an approval, so only the vault tells which were made.
absl::Status NoteProvisionalSuspensions(Vault& vault, const TableInput& table, const TablePlan& plan,
                                        RunMemory& memory) {
  absl::flat_hash_set<RecordId> suspended;
  for (const PlannedStatus& one : plan.statuses.changes) {
    if (one.act != Act::kSuspend || !one.is_provisional) continue;
    ASSIGN_OR_RETURN(const bool is_made, IsSuspendedProvisionally(vault, one.id));
    if (!is_made) continue;
    suspended.insert(one.id);
    memory.counted.push_back({RowChange::kProvisional, one.number, table.now_ms + kAllowanceSharedMs});
  }
  for (RowChange& row : memory.held) {
    if (row.EndsRecord() && suspended.contains(row.record)) row.meanwhile = RowChange::kProvisionally;
  }
  return absl::OkStatus();
}

// `id` is the source's open case, or 0.
void ReportQuestion(const TableInput& table, const RunMemory& memory, uint64_t id, TablePlan& plan) {
  PublishSummary& summary = plan.summary;
  if (id == 0) {
    if (plan.limit.is_held)
      summary.sums.push_back(
          {"", kCasePastLimit, "Its changes have been confirmed meanwhile. Publish it again."});
    else if (!table.memory.InQuestion().empty())
      summary.warnings.push_back(
          {"", "question_ended", "No row of this source is held any longer, so its case is closed."});
    return;
  }
  const std::string question =
      fmt::format("{} To see examples and the answers, run `symbolon records cases`.",
                  absl::StrJoin(WaitingChanges::Of(memory, *table.mapping.type).Sentences(), " "));
  std::vector<uint64_t> lines;
  for (const RowChanges::OnLine& one : plan.changes.changes) {
    if (IsHeldNow(plan, one.change)) lines.push_back(one.line);
  }
  if (lines.empty()) {
    summary.warnings.push_back({"", "question_waits", fmt::format("Case {} still waits. {}", id, question)});
    return;
  }
  std::ranges::sort(lines);
  lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
  summary.past_limit_case = id;
  summary.sums.push_back(SumOfLines(kCasePastLimit, question, lines));
}

}  // namespace

void WithholdStatuses(const TableInput& table, TablePlan& plan) {
  const auto waits = [&](const PlannedStatus& one) {
    if (plan.limit.is_held) return true;
    const bool is_free =
        one.effect == StatusEffect::kOnlyNoted || (one.act == Act::kReinstate && one.is_provisional);
    return table.options.is_unattended && !is_free && !IsConfirmed(table.memory, ChangeOfStatus(one));
  };
  std::vector<PlannedStatus> made, provisional;
  absl::flat_hash_set<RecordId> ending;
  for (PlannedStatus& one : plan.statuses.changes) {
    if (!waits(one)) {
      made.push_back(std::move(one));
      continue;
    }
    plan.withheld.insert(ChangeOfStatus(one).Key());
    plan.unchanged_records.insert(one.id);
    if (one.act == Act::kReinstate || one.effect == StatusEffect::kOnlyNoted ||
        one.meanwhile == RowChange::kSuspendedBefore || !ending.insert(one.id).second ||
        one.meanwhile == RowChange::kProvisionally || WasOverruled(table.memory, one))
      continue;
    one.act = Act::kSuspend;
    one.is_provisional = true;
    provisional.push_back(std::move(one));
  }
  if (!plan.limit.is_held || MaySuspendProvisionally(table, plan, ending.size(), provisional.size()))
    std::ranges::move(provisional, std::back_inserter(made));
  plan.statuses.changes = std::move(made);
  MarkEndingsOfOtherTables(table.memory, plan);
  if (std::ranges::count(plan.statuses.changes, Act::kReinstate, &PlannedStatus::act) == 0)
    plan.statuses.remaining.clear();
  plan.statuses.Report(plan.summary);
}

absl::Status HoldRows(Vault& vault, const TableInput& table, TablePlan& plan) {
  const auto hold = [&](RunMemory& memory) {
    RETURN_IF_ERROR(AddHeldRows(vault, table, plan, memory));
    return plan.limit.is_held ? DropReplacedRows(vault, plan, memory) : absl::OkStatus();
  };
  if (!plan.limit.is_held && plan.withheld.empty()) return absl::OkStatus();
  return RunMemories(vault, *table.mapping.type, vault.log().office())
      .Change(table.memory.source, hold)
      .status();
}

absl::Status StoreDoubts(Vault& vault, const TableInput& table, const TablePlan& plan) {
  const FoundDoubts& found = plan.survey.doubts;
  const auto store = [&](RunMemory& memory) -> absl::Status {
    memory.doubt_answers.insert(found.answers.begin(), found.answers.end());
    if (plan.limit.is_held) return absl::OkStatus();
    for (OpenDoubt& doubt : memory.doubts)
      std::erase_if(doubt.rows,
                    [&](const OpenDoubt::Row& row) { return plan.changes.listed.contains(row.number); });
    for (const FoundDoubts::Open& open : found.open) {
      OpenDoubt& doubt = memory.DoubtLike(open.doubt);
      doubt.table = {table.options.TableName(), table.now_ms};
      // The rows of earlier tables still need some of their examples.
      doubt.examples.resize(std::min(doubt.examples.size(), doubt.rows.empty() ? 0 : kMostExamples));
      doubt.tables[plan.survey.checksum_of_cells] = doubt.table;
      for (const OpenDoubt::Row& row : open.doubt.rows)
        doubt.rows.emplace_back(row).table = plan.survey.checksum_of_cells;
      for (const Case& example : open.example_rows) {
        ASSIGN_OR_RETURN(doubt.examples.emplace_back(), Cases(vault).AddExample(example));
      }
    }
    return absl::OkStatus();
  };
  if (found.open.empty() && found.answers.empty() && table.memory.doubts.empty()) return absl::OkStatus();
  return RunMemories(vault, *table.mapping.type, vault.log().office())
      .Change(table.memory.source, store)
      .status();
}

absl::Status FinishRun(Vault& vault, const TableInput& table, TablePlan& plan) {
  const auto finish = [&](RunMemory& memory) -> absl::Status {
    RETURN_IF_ERROR(NoteProvisionalSuspensions(vault, table, plan, memory));
    if (plan.limit.is_held) return absl::OkStatus();
    NoteRun(table, plan, memory);
    RETURN_IF_ERROR(ForgetEndedDocuments(vault, memory.replaced));
    return DropReplacedRows(vault, plan, memory);
  };
  RunMemories memories(vault, *table.mapping.type, vault.log().office());
  ASSIGN_OR_RETURN(const uint64_t id, memories.Change(table.memory.source, finish));
  ASSIGN_OR_RETURN(const RunMemory memory, id == 0 ? RunMemory() : memories.Of(table.memory.source));
  ReportQuestion(table, memory, id, plan);
  return absl::OkStatus();
}

void ForecastHold(const TablePlan& plan, PublishSummary& summary) {
  if (!plan.limit.is_held) return;
  summary.warnings.push_back(
      {"", kCasePastLimit,
       plan.limit.reason.earlier_ms != 0
           ? "This source has sent the same table before, and it would take back later changes. So the whole "
             "table will be held until a person confirms it."
           : fmt::format("This source may now make at most {} changes of one kind, and the table has more. "
                         "So the whole table will be held until a person confirms it.",
                         plan.limit.reason.limit)});
}

}  // namespace symbolon::office
