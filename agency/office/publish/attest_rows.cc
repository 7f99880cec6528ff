#include "office/publish/attest_rows.h"

#include <absl/container/flat_hash_set.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/profile/ownership.h"
#include "identity/travel_documents.h"
#include "office/admission/known.h"
#include "office/executor/lookup_tags.h"
#include "office/publish/file_source.h"
#include "office/publish/judge_row.h"
#include "office/publish/plan_table.h"
#include "office/publish/row_comparer.h"
#include "office/publish/row_pipeline.h"
#include "office/publish/visa_rows.h"
#include "office/tagging/tag_published.h"
#include "office/vault/outbox/tag_notes.h"
#include "office/vault/records/number_shape.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kMostRowsInTurn = uint64_t{4} * ledger::kMaxBatchCount;

struct RowToPublish : RowInWork {
  absl::StatusOr<ReadyRecord> ready;  // has the record and its number
};

// The rows that go into the vault together. Two rows may be one record. The second must then wait for the next batch, so
// that it is compared with the first.
class RowBatch {
 public:
  ChangePlan& plan() { return plan_; }

  bool IsEmpty() const {
    return plan_.ready.empty() && plan_.rows_to_end.empty() && plan_.statuses.to_revoke.empty();
  }
  bool IsFull(size_t batch_size) const {
    const size_t most = plan_.initial_status == InitialStatus::kValid ? SIZE_MAX : ledger::kMaxStatusChanges;
    return plan_.ready.size() + plan_.rows_to_end.size() >= std::min(batch_size, most);
  }

  // These return false if the row must wait for the next batch.
  bool ClaimNumber(const HeldRecord& row) {
    return numbers_.insert(WithoutSpelling(row.number) + identity::SeriesOf(row.record)).second;
  }
  bool ClaimVersion(const HeldRecord& row, InitialStatus status, std::optional<RecordId> replaced) {
    if (plan_.ready.empty()) plan_.initial_status = status;
    return plan_.initial_status == status && ClaimNumber(row) &&
           (!replaced || replaced_.insert(*replaced).second);
  }

  ChangePlan Take() {
    numbers_.erase(numbers_.begin(), numbers_.end());  // keeps its memory
    replaced_.clear();
    return std::exchange(plan_, {});
  }

 private:
  ChangePlan plan_;
  absl::flat_hash_set<Bytes> numbers_;
  absl::flat_hash_set<RecordId> replaced_;
};

class RowAttester {
 public:
  RowAttester(const PublishingOffice& office, const TableInput& table, TablePlan& plan,
              uint64_t keep_until_ms, const ApplyStep& step)
      : office_(office),
        table_(table),
        plan_(plan),
        keep_until_ms_(keep_until_ms),
        step_(step),
        comparer_(office.vault, table.memory.kept_values),
        visas_(office.vault, table.options, table.mapping) {}

  // Records are made ready ahead of their turn, on all cores.
  absl::StatusOr<AttestedRows> Run() {
    const files::FileDescriptor pause = PauseBackgroundTagging(office_.registrar.profile());
    RETURN_IF_ERROR(
        office_.vault.search().ExpectRecords(plan_.rows.new_versions, office_.callbacks.on_rebuilding));
    ASSIGN_OR_RETURN(std::unique_ptr<FileSource> source, FileSource::Open(table_.options.file));
    source->Follow(plan_.survey.trail);
    ASSIGN_OR_RETURN(std::unique_ptr<RecordReader> records,
                     OpenRecords(*source, table_.mapping, /*is_checked=*/true));
    const std::vector<OfficeLookupKey> keys = KeysForEarlyTags();
    const uint64_t mark = MarkOfKeys(office_.vault, office_.registrar.LookupKeys());
    RowPipeline<RowToPublish> pipeline;
    pipeline.wants = [&](uint64_t place) { return plan_.rows.Has(place); };
    pipeline.prepare = [&](RowToPublish& row) {
      if (const auto emptied = plan_.rows.emptied.find(row.line); emptied != plan_.rows.emptied.end()) {
        row.emptied = emptied->second;
        records->Convert(row);
      }
      row.ready =
          row.ok() ? MakeReady(office_.vault, std::make_unique<HeldRecord>(row.key, *std::move(row.record)))
                   : FileChanged(table_.options.file);
      if (row.ready.ok()) row.ready->held->written = std::move(row.written);
      if (!row.ready.ok() || !plan_.rows.is_stranger[row.place] || row.status == RowStatus::kRevoked) return;
      if (auto tags = OwnTagsOf(keys, row.ready->held->record, row.ready->held->number); tags.ok())
        row.ready->early = {mark, *std::move(tags)};
    };
    pipeline.take = std::bind_front(&RowAttester::TakeRows, this);
    RETURN_IF_ERROR(pipeline.Run(*records));
    if (source->Finish() != plan_.survey.digest) return FileChanged(table_.options.file);
    RETURN_IF_ERROR(SendBatch());
    return std::move(result_);
  }

 private:
  // With these, the cores compute the next batch's tags while one is stored and sent. The batch itself reports any failure.
  std::vector<OfficeLookupKey> KeysForEarlyTags() const {
    const auto& profile = office_.registrar.profile();
    if (profile.tags_later || OfficeOf(profile) != 0) return {};
    return LoadLookupKeys(profile, office_.registrar.trust(), table_.mapping.type->type)
        .value_or(std::vector<OfficeLookupKey>());
  }

  absl::Status TakeRows(std::span<RowToPublish> rows) {
    std::vector<RowComparer::Expected> expected;
    for (const RowToPublish& row : rows) {
      RETURN_IF_ERROR(row.ready.status());
      expected.push_back({&row.ready->held->record, row.ready->held->number, &row.ready->keys});
    }
    RETURN_IF_ERROR(comparer_.Expect(expected));
    for (RowToPublish& row : rows) {
      if (plan_.rows.is_stranger[row.place]) row.ready->keys.not_before = plan_.rows.first_unseen;
      RETURN_IF_ERROR(TakeRow(row));
      // Rows that attest nothing take time, too.
      if (batch_.IsFull(table_.options.batch_size) || ++rows_in_turn_ == kMostRowsInTurn) {
        RETURN_IF_ERROR(SendBatch());
        RETURN_IF_ERROR(comparer_.Expect({expected.begin() + (&row - rows.data()) + 1, expected.end()}));
      }
      office_.callbacks.on_progress(rows_done_++, plan_.rows.count);
    }
    comparer_.Pause();
    return absl::OkStatus();
  }

  // Earlier rows can change what a row is. But `again` and a decision hold only for the lines that the question has named.
  RowPolicy PolicyAsConfirmed(const ImportedRow& row) const {
    RowPolicy policy = PolicyOf(table_.options, row);
    policy.again &= std::ranges::binary_search(plan_.run.brought_back(), row.line);
    if (row.status != RowStatus::kRevoked && !std::ranges::binary_search(plan_.rows.decided, row.line))
      policy.decision.reset();
    return policy;
  }

  // Admits the row with the facts of its plan, unless those are stale.
  Admission Recheck(const RowToPublish& row, Comparison& found) const {
    const RowPolicy policy = PolicyAsConfirmed(row);
    const bool has_changed = found.newest && office_.concurrent.HasChanged(*found.newest);
    if (found.is_erased && found.may_be_another && policy.decision && !has_changed) found = DoubtOfErased();
    // An earlier row of the table has published this record, so the plan lacks this row's status.
    if (row.status > RowStatus::kValid && found.newest >= plan_.rows.first_unseen &&
        (found.known == Known::kUnchanged || found.known == Known::kChanged))
      return {{RowDecision::kRefuse, "status_changed"}};
    const auto planned = plan_.rows.findings.find(row.line);
    const RowsToAttest::Findings none,
        &findings = planned == plan_.rows.findings.end() ? none : planned->second;
    Admission decision = Admit(row.ready->held->record, findings.bars, found, findings.facts, policy);
    if (has_changed && (decision.attests() || decision.version))
      return {{RowDecision::kRefuse, kChangedMeanwhile}};
    return decision;
  }

  absl::Status TakeRow(RowToPublish& row) {
    ReadyRecord& ready = *row.ready;
    HeldRecord& held = *ready.held;
    ASSIGN_OR_RETURN(Comparison found,
                     comparer_.Compare(held.record, held.number, ready.keys, {}, row.status));
    RETURN_IF_ERROR(visas_.Review(held.record, held.number, row.status, found));
    const Admission decision = Recheck(row, found);
    if (decision.action == RowDecision::kRefuse) {
      NoteRefused(row, decision);
      return absl::OkStatus();
    }
    const bool fits =
        (row.status != RowStatus::kRevoked || batch_.ClaimNumber(held)) &&
        (!decision.attests() || batch_.ClaimVersion(held, InitialStatusOf(decision), decision.version));
    if (!fits) {
      RETURN_IF_ERROR(SendBatch());
      // It may have kept values, which the next comparison would not notice, so it is hashed again.
      if (found.unmerged) {
        held.record = *found.unmerged;
        ASSIGN_OR_RETURN(ready, MakeReady(office_.vault, std::move(ready.held)));
      }
      return TakeRow(row);
    }
    if (!decision.attests()) return LeaveOut(row, found, decision);
    if (CompleteVersion(found, decision, held)) {
      ASSIGN_OR_RETURN(ready, MakeReady(office_.vault, std::move(ready.held)));
    }
    // Nobody else adds records before this batch is in the vault.
    if (found.is_stranger) ready.keys.not_before = kAfterAllRecords;
    batch_.plan().ready.reserve(table_.options.batch_size);
    batch_.plan().ready.push_back(std::move(ready));
    return absl::OkStatus();
  }

  InitialStatus InitialStatusOf(const RowDecision& decision) const {
    if (decision.action != RowDecision::kAttestSuspended) return InitialStatus::kValid;
    return table_.options.decision == ledger::Status::kSuspended ? InitialStatus::kSuspended
                                                                 : InitialStatus::kSuspendedByTable;
  }

  // The cause is an earlier row, or what others have done since the plan was made.
  void NoteRefused(const RowToPublish& row, const RowDecision& decision) {
    std::vector<ReasonSum>& warnings = plan_.summary.warnings;
    if (decision.reason == kNeedsDecision && row.status != RowStatus::kRevoked) {
      result_.waiting.push_back(row.line);
    } else if (std::ranges::count(warnings, decision.reason, &ReasonSum::reason) == 0) {
      warnings.push_back({"", std::string(decision.reason),
                          "Some rows were left out. Publish the file again to see which."});
    }
  }

  absl::Status LeaveOut(RowToPublish& row, const Comparison& found, const RowDecision& decision) {
    if (decision.action == RowDecision::kKeep) {
      ASSIGN_OR_RETURN(const bool is_counted, IsInBatches(office_.vault, *found.newest, office_.finished));
      plan_.summary.unchanged += !is_counted;
      if (!table_.options.out.empty()) result_.ids.push_back(*found.newest);
      return absl::OkStatus();
    }
    plan_.summary.ended += row.status != RowStatus::kRevoked;
    if (decision.action != RowDecision::kEnd) return absl::OkStatus();
    decision.version ? batch_.plan().statuses.to_revoke.push_back(*decision.version)
                     : batch_.plan().rows_to_end.push_back(std::move(*row.ready->held));
    return absl::OkStatus();
  }

  absl::Status SendBatch() {
    comparer_.Pause();
    rows_in_turn_ = 0;
    const bool is_empty = batch_.IsEmpty();
    ChangePlan plan = batch_.Take();
    plan.keep_until_ms = keep_until_ms_;
    ASSIGN_OR_RETURN(const Applied applied, is_empty ? Applied() : step_(std::move(plan)));
    const uint32_t count = applied.batch.count;
    plan_.summary.attested += count;
    if (count > 0) plan_.summary.batches.push_back(applied.batch);
    if (count > 0 && !table_.options.out.empty()) {
      ASSIGN_OR_RETURN(const RecordId end,
                       office_.vault.records().NextId());  // nobody else has had the key since
      for (RecordId id = end - count; id < end; ++id) result_.ids.push_back(id);
    }
    return office_.concurrent.LetOthersWork();
  }

  const PublishingOffice& office_;
  const TableInput& table_;
  TablePlan& plan_;
  const uint64_t keep_until_ms_;
  const ApplyStep& step_;
  RowComparer comparer_;
  VisaRows visas_;
  RowBatch batch_;
  uint64_t rows_done_ = 0, rows_in_turn_ = 0;
  AttestedRows result_;
};

}  // namespace

absl::StatusOr<AttestedRows> AttestRows(const PublishingOffice& office, const TableInput& table,
                                        TablePlan& plan, uint64_t keep_until_ms, const ApplyStep& step) {
  if (plan.rows.count == 0) return AttestedRows();
  return RowAttester(office, table, plan, keep_until_ms, step).Run();
}

}  // namespace symbolon::office
