#include "office/publish/revoked_rows.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/publish/file_source.h"
#include "office/publish/row_pipeline.h"
#include "office/publish/table_source.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/recovery_notes.h"
#include "tables/mapping_meaning.h"

namespace symbolon::office {
namespace {

// A row that was left out has ended its own number, which would hide an erased record. So it is compared as if it had never been seen.
absl::StatusOr<std::optional<HeldRecord>> RevokedVersionOf(Vault& vault, const ImportedRow& row,
                                                           const std::set<uint64_t>& erased_numbers) {
  RecoveryNotes(vault).LimitEndedTo(&erased_numbers);
  const absl::Cleanup unfilter = [&] { RecoveryNotes(vault).LimitEndedTo(nullptr); };
  HeldRecord next{
      .number = row.key, .record = *row.record, .standing = Standing::kToRevoke, .written = row.written};
  ASSIGN_OR_RETURN(const Comparison found, CompareWithVersions(vault, next.record, row.key));
  if (found.known != Known::kNew || MayBeErasedUnseen(vault, next.record, row.key)) return std::nullopt;
  ContinueRecord(found, next);
  return next;
}

std::string RevokedRowsText(uint64_t count) {
  return fmt::format(
      "Revoked rows that were never published: {}. Look-ups do not find their papers as revoked until they "
      "are attested, which is permanent.",
      count);
}

}  // namespace

absl::Status RevokedRows::Begin(const Mapping& mapping) {
  if (mapping.statuses.empty()) return absl::OkStatus();
  is_confirmed_ = options_.attest_revoked;
  if (vault_ == nullptr) return absl::OkStatus();
  ASSIGN_OR_RETURN(is_confirmed_,
                   is_confirmed_ ? true : TagLimits(*vault_).IsConfirmed(HashOfMeaning(mapping)));
  ASSIGN_OR_RETURN(erased_numbers_, RecoveryNotes(*vault_).ErasedNumbers());
  return absl::OkStatus();
}

absl::Status RevokedRows::Note(SurveyedRow& row, const Comparison& found) {
  if (row.status != RowStatus::kRevoked || row.is_short) return absl::OkStatus();
  // A scan finds a visa only by its zone, so one that is corrected and cancelled at once has two zones to refuse.
  const bool has_new_zone = found.before && IsOfOtherSeries(*found.before, *row.record);
  if (found.newest && !has_new_zone) return absl::OkStatus();
  if (vault_ != nullptr) {
    ASSIGN_OR_RETURN(const auto next, RevokedVersionOf(*vault_, row, erased_numbers_));
    if (!next) return absl::OkStatus();
  }
  is_wanted_.resize(row.place);
  is_wanted_.push_back(true);
  if (!row.emptied.empty()) emptied_[row.place] = row.emptied;
  ++count_;
  return absl::OkStatus();
}

void RevokedRows::Ask(const PublishCallbacks& callbacks) {
  if (!HasQuestion()) return;
  is_confirmed_ = callbacks
                      .confirm_revoked(RevokedRowsText(count_) +
                                       " With yes, this table and all later ones with this mapping attest "
                                       "such rows. Any other answer leaves them out.")
                      .ok();
}

void RevokedRows::AddTo(Intent& intent) const {
  if (!is_confirmed_ || count_ == 0) return;
  intent.counts[Act::kPublish] += count_;
  intent.counts[Act::kRevoke] =
      std::max(intent.counts[Act::kRevoke], count_);  // New rows are counted already.
  intent.shown.push_back(fmt::format("rows that are attested as revoked: {}", count_));
}

void RevokedRows::Report(PublishSummary& summary) const {
  (is_confirmed_ ? summary.revoked_attested : summary.revoked_unconfirmed) = count_;
  if (summary.revoked_unconfirmed == 0) return;
  summary.warnings.push_back(
      {"", "revoked_not_attested",
       RevokedRowsText(count_) +
           " Confirm that once for this mapping: `symbolon publish` with --attest-revoked."});
}

absl::Status RevokedRows::Publish(const Mapping& mapping, const Survey& survey,
                                  const std::function<absl::Status(std::vector<HeldRecord>)>& attest) {
  if (!is_confirmed_) return absl::OkStatus();
  RETURN_IF_ERROR(TagLimits(*vault_).Confirm(HashOfMeaning(mapping)));
  if (std::exchange(count_, 0) == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(options_.file));
  source->Follow(survey.trail);
  ASSIGN_OR_RETURN(const auto records, OpenRecords(*source, mapping, /*is_checked=*/true));
  std::vector<HeldRecord> batch;
  std::set<Bytes> numbers;
  RowPipeline<RowInWork> pipeline;
  pipeline.wants = [&](uint64_t place) { return place < is_wanted_.size() && is_wanted_[place]; };
  pipeline.prepare = [&](RowInWork& row) {
    const auto emptied = emptied_.find(row.place);
    if (emptied == emptied_.end()) return;
    row.emptied = emptied->second;
    records->Convert(row);
  };
  pipeline.take = [&](std::span<RowInWork> rows) -> absl::Status {
    for (RowInWork& row : rows) {
      if (!row.ok()) return FileChanged(options_.file);
      // Two rows may be one record, so the second is compared when the first is in the vault.
      if (batch.size() == options_.batch_size || numbers.contains(WithoutSpelling(row.key))) {
        RETURN_IF_ERROR(attest(std::exchange(batch, {})));
        numbers.clear();
      }
      ASSIGN_OR_RETURN(std::optional<HeldRecord> next, RevokedVersionOf(*vault_, row, erased_numbers_));
      if (!next) continue;
      numbers.insert(WithoutSpelling(row.key));
      batch.push_back(*std::move(next));
      ++count_;
    }
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(pipeline.Run(*records));
  if (source->Finish() != survey.digest) return FileChanged(options_.file);
  return attest(std::move(batch));
}

}  // namespace symbolon::office
