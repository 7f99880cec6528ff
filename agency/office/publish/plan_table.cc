#include "office/publish/plan_table.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/publish/column_questions.h"
#include "office/publish/judge_row.h"
#include "office/publish/kept_values.h"
#include "office/publish/lost_columns.h"
#include "office/publish/row_comparer.h"
#include "office/publish/table_numbering.h"
#include "office/publish/visa_rows.h"
#include "office/vault/sources/publications.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

// What a first reading of the whole table has shown.
struct Hindsight {
  std::vector<Refusal> late_doubts{};
  absl::flat_hash_set<uint64_t> only_numbers{};  // If there are any, all other rows are left out.
};

// An older table comes again for the rows that an answer has released. Its other rows have taken effect, or later tables have
// replaced them, so they must not act again.
absl::flat_hash_set<uint64_t> ReleasedRowsOfOlderTable(const RunMemory& memory, uint32_t checksum) {
  absl::flat_hash_set<uint64_t> numbers;
  if (memory.tables.empty() || memory.tables.back().checksum == checksum) return numbers;
  for (const RowChange& row : memory.held) {
    if (row.kind == RowChange::kNewRow && row.state == RowChange::kReleased && row.values == checksum &&
        checksum != 0)
      numbers.insert(row.number);
  }
  return numbers;
}

class TablePlanner {
 public:
  TablePlanner(Vault& vault, const TableInput& table, const PlanRequest& request, const EndedRows& ended,
               const Hindsight& hindsight, TablePlan& plan)
      : vault_(vault),
        table_(table),
        request_(request),
        hindsight_(hindsight),
        plan_(plan),
        comparer_(vault, table.memory.kept_values),
        visas_(vault, table.options, table.mapping),
        numbering_(vault, table.options, table.mapping),
        lost_columns_(table.mapping),
        statuses_(vault, plan.listed, table.memory, plan.statuses),
        judge_(table.options, ended, plan.summary, vault, statuses_) {}

  absl::Status Run() {
    SurveyHooks hooks{.doubts = {&table_.memory, table_.options.doubt_answers, hindsight_.late_doubts}};
    hooks.warn_of_columns = std::bind_front(&TablePlanner::WarningsOfColumns, this);
    hooks.held_in_doubt = std::bind_front(&TablePlanner::NoteHeldInDoubt, this);
    hooks.prepare = std::bind_front(&TablePlanner::PrepareComparison, this);
    hooks.expect = std::bind_front(&TablePlanner::Expect, this);
    hooks.refused = [&](const ImportedRow& row, const TableRow& cells) -> absl::StatusOr<bool> {
      if (IsOutdated(row)) return true;
      absl::StatusOr<bool> reaches = statuses_.AddRefused(row, cells);
      if (reaches.value_or(false) && !row.is_shifted) plan_.changes.AddListed(table_.memory, row);
      return reaches;
    };
    hooks.between = [&](uint64_t rows, uint64_t total) {
      comparer_.Pause();
      return request_.between(rows, total);
    };
    ASSIGN_OR_RETURN(plan_.survey, SurveyFile(table_.options.file, table_.mapping,
                                              std::bind_front(&TablePlanner::PlanRow, this), hooks));
    RETURN_IF_ERROR(ApplyEarlierAnswer(&vault_, table_.mapping, plan_.survey));
    HoldRowsWithUnreadStatus(plan_.survey);
    for (const auto& [place, line] : plan_.survey.unanswered) {
      if (!plan_.rows.Has(place)) continue;
      plan_.rows.is_planned[place] = false;
      --plan_.rows.count;
    }
    if (!hindsight_.only_numbers.empty())
      plan_.survey.warnings.push_back({"", "older_table",
                                       "This source has sent newer tables since this one, so only the rows "
                                       "that have waited for an answer take effect."});
    numbering_.Finish(plan_.survey, plan_.summary);
    for (const RecordId id : statuses_.revoked_again()) plan_.run.AddRevoked(id);
    RETURN_IF_ERROR(plan_.run.EndSurvey(table_.mapping, plan_.survey));
    plan_.changes.ForgetReturns(plan_.run.LeftEnded());
    RETURN_IF_ERROR(ExcuseRepeatsOfInterruptedRuns());
    plan_.statuses.Report(plan_.summary);
    return absl::OkStatus();
  }

 private:
  bool IsOutdated(const ImportedRow& row) const {
    return !hindsight_.only_numbers.empty() &&
           !hindsight_.only_numbers.contains(MarkOfNumber(row.key, *row.record));
  }

  void PrepareComparison(SurveyedRow& row) const {
    row.keys = comparer_.KeysOf(*row.record, row.key);
    row.stored = AsStored(*row.record, row.key);
  }

  absl::StatusOr<std::vector<Refusal>> WarningsOfColumns(const Survey& survey) {
    ASSIGN_OR_RETURN(std::vector<Refusal> warnings,
                     WarningsOfVanishedStatus(vault_, table_.mapping, table_.memory, survey.columns));
    std::ranges::copy(lost_columns_.Warnings(), std::back_inserter(warnings));
    return warnings;
  }

  // A list's suspension must reach the record that a register publishes meanwhile.
  absl::Status NoteHeldInDoubt(const SurveyedRow& row) {
    if (misfit_in_doubt_) plan_.changes.AddMisfit(*std::move(misfit_in_doubt_), row);
    if (row.is_new) plan_.changes.new_rows.push_back(MarkOfNumber(row.key, *row.record));
    const bool is_unknown = row.has_only_status && row.is_new && row.status == RowStatus::kSuspended;
    return is_unknown ? statuses_.AddUnknown(row).status() : absl::OkStatus();
  }

  // An answer is about values that would be new. So "none" leaves a value alone that was published as it stands.
  absl::StatusOr<Comparison> CompareRow(SurveyedRow& row) {
    ASSIGN_OR_RETURN(Comparison found,
                     comparer_.Compare(*row.record, row.key, row.keys, row.stored, row.status));
    const std::optional<ImportedRow>& first = row.by_answers.with_all_cells;
    const bool was_emptied_before = found.known == Known::kUnchanged && found.merge.silent.none();
    if (!first || found.known == Known::kNew || was_emptied_before) return found;
    identity::Record whole = *first->record;
    const RecordKeys keys = comparer_.KeysOf(whole, row.key);
    ASSIGN_OR_RETURN(Comparison of_whole, comparer_.Compare(whole, row.key, keys, {}, row.status));
    const auto is_new = [&](const Refusal& doubt) {
      return RuleOfDoubt(doubt.reason).may_be_none && DoubtsNewValue(doubt, whole, &of_whole.before->record);
    };
    if (of_whole.known != Known::kUnchanged &&
        (!of_whole.before || std::ranges::any_of(first->warnings, is_new)))
      return found;
    row.record = std::move(whole);
    row.keys = keys;
    row.reading = first->reading;
    row.emptied.clear();
    return of_whole;
  }

  // An interrupted run of this table has passed the limit with the rows that repeat each other, and has published some of them.
  // If no row finds its record, another mapping reads other numbers from the table.
  absl::Status ExcuseRepeatsOfInterruptedRuns() {
    if (plan_.changes.changes.empty() || plan_.changes.records == 0) return absl::OkStatus();
    Publications publications(vault_);
    ASSIGN_OR_RETURN(const std::vector<Publication> runs,
                     publications.OfTable(plan_.run.checksum(), table_.memory.last_table_ms));
    for (const Publication& run : runs) {
      if (run.state != Publication::kInterrupted) continue;
      ASSIGN_OR_RETURN(const std::vector<RecordId> published, publications.VersionsOf(run.number));
      for (RowChanges::OnLine& one : plan_.changes.changes) {
        if (one.change.kind == RowChange::kMisfit && std::ranges::binary_search(published, one.change.record))
          one.is_counted = false;
      }
    }
    return absl::OkStatus();
  }

  absl::Status Expect(std::span<const SurveyedRow> rows) {
    RETURN_IF_ERROR(request_.on_rows(rows));
    std::vector<RowComparer::Expected> good;
    for (const SurveyedRow& row : rows) {
      if (row.ok()) good.push_back({&*row.record, row.key, &row.keys});
    }
    return comparer_.Expect(good);
  }

  // Returns the reason to refuse a good row, or "".
  absl::StatusOr<std::string> PlanRow(SurveyedRow& row) {
    if (IsOutdated(row)) {
      row.status = RowStatus::kLeaveOut;
      row.warnings.clear();
      row.remarks.clear();
      row.is_new = row.is_unchanged = false;
      return "";
    }
    ASSIGN_OR_RETURN(Comparison found, CompareRow(row));
    RETURN_IF_ERROR(visas_.Review(*row.record, row.key, row.status, found));
    // A number such as "6/24 VOID" is no sign of a new numbering.
    if (std::ranges::none_of(row.warnings, SaysCancelled)) RETURN_IF_ERROR(numbering_.Review(row, found));
    if (!IsConfirmedCorrection(table_.memory, row, found)) lost_columns_.See(row, found);
    ASSIGN_OR_RETURN(const Admission decision, judge_.Judge(row, found));
    RETURN_IF_ERROR(plan_.run.Add(row, found, decision));
    RETURN_IF_ERROR(plan_.notes.Add(row, found, decision, PolicyOf(table_.options, row)));
    plan_.changes.AddRow(table_.memory, row, found, decision);
    row.is_new = found.known == Known::kNew;
    row.is_unchanged = found.known == Known::kUnchanged;
    misfit_in_doubt_ =
        decision.reason == kDoubtfulValue ? MisfitInDoubt(table_.memory, row, found) : std::nullopt;
    if (decision.action == RowDecision::kRefuse) return std::string(decision.reason);

    if (row.IsLeftOut()) {
      plan_.new_not_valid[Act::kRevoke] += decision.action == RowDecision::kEnd;
    } else {
      Count(row, found, decision);
      KeepFindings(row, found, decision);
    }
    if (row.is_short) return "";  // It is never attested, so it is not read again.
    RETURN_IF_ERROR(PlanSecondReading(row, found));
    RETURN_IF_ERROR(plan_.revoked_rows.Note(row, found));
    return "";
  }

  void Count(const SurveyedRow& row, const Comparison& found, const Admission& decision) {
    const bool has_ended = found.known == Known::kEnded || found.known == Known::kRevokedInRegister;
    plan_.forecast.to_attest += decision.attests();
    plan_.forecast.unchanged += decision.action == RowDecision::kKeep && !decision.needs_case();
    plan_.forecast.ended += has_ended;
    if (row.is_short) ++(has_ended ? plan_.ended : plan_.unchanged);
  }

  // Keeps what the second reading and an approver need to know of the row.
  void KeepFindings(const SurveyedRow& row, const Comparison& found, const Admission& decision) {
    RowsToAttest& rows = plan_.rows;
    // Earlier rows may yet make it a new version.
    for (const Refusal& warning : row.warnings) {
      if (found.known != Known::kUnchanged && (BarsNewVersion(warning.reason) || IsDoubt(warning.reason)))
        rows.findings[row.line].bars.push_back(warning);
    }
    if (!decision.objections.empty() && !decision.overrides()) return;
    if (decision.overrides()) rows.decided.push_back(row.line);
    if (rows.decided.size() <= kMaxShown) ShowOverrides(decision, plan_.overrides);
    if (decision.facts.ShapeVersion()) rows.findings[row.line].facts = decision.facts;
    if (!decision.attests()) return;
    if (row.status == RowStatus::kSuspended && !found.before) ++plan_.new_not_valid[Act::kSuspend];
    if (plan_.intent && found.before) plan_.intent->AddCorrection(*found.newest, *found.before, *row.record);
    if (plan_.intent && !found.before) plan_.intent->AddNew(*row.record, row.AsRegistered());
  }

  // An unchanged row is not read again, unless its credential is wanted.
  absl::Status PlanSecondReading(const SurveyedRow& row, const Comparison& found) {
    const bool may_end = row.status == RowStatus::kRevoked &&
                         (found.known == Known::kNew || found.known == Known::kUndecided ||
                          (found.known == Known::kEnded && table_.options.again));
    if (row.IsLeftOut() && !may_end) return absl::OkStatus();
    if (found.known == Known::kUnchanged && table_.options.out.empty()) {
      ASSIGN_OR_RETURN(const bool is_counted, IsInBatches(vault_, *found.newest, request_.finished));
      plan_.unchanged += !is_counted;
      return absl::OkStatus();
    }
    RowsToAttest& rows = plan_.rows;
    rows.is_planned.resize(row.place);
    rows.is_planned.push_back(true);
    rows.is_stranger.resize(row.place);
    rows.is_stranger.push_back(found.is_stranger);
    if (!row.emptied.empty()) rows.emptied[row.line] = row.emptied;
    ++rows.count;
    rows.new_versions += found.known == Known::kNew || found.known == Known::kChanged;
    return absl::OkStatus();
  }

  Vault& vault_;
  const TableInput& table_;
  const PlanRequest& request_;
  const Hindsight& hindsight_;
  TablePlan& plan_;
  RowComparer comparer_;
  VisaRows visas_;
  TableNumbering numbering_;
  LostColumns lost_columns_;
  RowStatuses statuses_;
  RowJudge judge_;
  std::optional<RowChange> misfit_in_doubt_;  // of the last row, unless an answer leaves that out
};

absl::StatusOr<TablePlan> PlanOnce(Vault& vault, const TableInput& table, const PlanRequest& request,
                                   const Hindsight& hindsight) {
  ASSIGN_OR_RETURN(ListedRows listed,
                   ListedRows::Read(vault, table.options.file, table.mapping, table.memory));
  TablePlan plan{.listed = std::move(listed),
                 .revoked_rows = RevokedRows(&vault, table.options),
                 .run = TableRun(vault, table.options),
                 .notes = TableNotes(vault, table.mapping.keep_years)};
  if (request.needs_intent) plan.intent.emplace();
  ASSIGN_OR_RETURN(plan.rows.first_unseen, vault.records().NextId());
  RETURN_IF_ERROR(plan.revoked_rows.Begin(table.mapping));
  ASSIGN_OR_RETURN(const EndedRows ended, EndedRows::Read(table.options.file, table.mapping));
  RETURN_IF_ERROR(TablePlanner(vault, table, request, ended, hindsight, plan).Run());
  RETURN_IF_ERROR(request.check_limit(plan));
  return plan;
}

}  // namespace

absl::StatusOr<TablePlan> PlanTable(Vault& vault, const TableInput& table, const PlanRequest& request) {
  Hindsight hindsight;
  {
    ASSIGN_OR_RETURN(TablePlan plan, PlanOnce(vault, table, request, hindsight));
    hindsight = {plan.survey.doubts.late,
                 ReleasedRowsOfOlderTable(table.memory, plan.survey.checksum_of_cells)};
    // A held table attests nothing, so its late doubts stay warnings.
    const bool is_final =
        hindsight.only_numbers.empty() && (hindsight.late_doubts.empty() || plan.limit.is_held);
    // Only a dry run may read a pipe, and only once.
    std::error_code ignored;
    if (is_final || plan.survey.unreadable || std::filesystem::is_other(table.options.file, ignored))
      return plan;
  }
  return PlanOnce(vault, table, request, hindsight);
}

absl::StatusOr<bool> IsInBatches(Vault& vault, RecordId id, std::span<const PublishedBatch> batches) {
  if (batches.empty()) return false;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  return std::ranges::any_of(batches, [&](const PublishedBatch& batch) {
    return version.attestation && *version.attestation - batch.first_attestation < batch.count;
  });
}

}  // namespace symbolon::office
