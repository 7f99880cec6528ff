#include "office/publish/publisher.h"

#include <absl/strings/match.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/publish/credential_folder.h"
#include "office/publish/file_source.h"
#include "office/publish/known.h"
#include "office/publish/row_comparer.h"
#include "office/publish/row_pipeline.h"
#include "office/publish/survey.h"
#include "office/publish/table_intent.h"
#include "office/vault/approvals.h"

namespace symbolon::office {
namespace {

absl::Status NoteCorrection(Vault& vault, const ImportedRow& row, Comparison& found,
                            PublishSummary& summary) {
  ++summary.corrected;
  ASSIGN_OR_RETURN(const Version version, vault.Get(found.newest.value_or(0)));
  ASSIGN_OR_RETURN(const bool suspended, vault.IsSuspended(version.attestation.value_or(UINT64_MAX)));
  if (suspended) ++summary.still_suspended;
  if (summary.corrections.size() == kMaxShown) return absl::OkStatus();
  HeldRecord& before = *found.before;
  summary.corrections.push_back({row.line,
                                 {before.number, std::move(before.record)},
                                 {row.key, *row.record},
                                 before.replaces.has_value()});
  return absl::OkStatus();
}

void NoteKept(const ImportedRow& row, const Comparison& found, PublishSummary& summary) {
  if (found.kept_by_hand && summary.kept.size() < kMaxShown)
    summary.kept.push_back({row.line, found.before->by_hand->time_ms, {row.key, *row.record}});
}

// Each pair is told once: with both numbers if the other record is published, and by the lines if both are new.
absl::Status NoteTwice(Vault& vault, ImportedRow& row, const Comparison& found, PublishSummary& summary) {
  std::optional<Bytes> other;
  if (found.known == Known::kNew && !found.is_stranger) {
    ASSIGN_OR_RETURN(other, vault.SamePerson(*row.record, row.key));
  }
  if (found.known != Known::kNew || other) {
    std::erase_if(row.warnings,
                  [](const auto& warning) { return warning.reason == identity::RejectCode::kSamePerson; });
  }
  if (other && summary.twice.size() < kMaxShown)
    summary.twice.push_back({row.line, {row.key, *row.record}, *std::move(other)});
  return absl::OkStatus();
}

void PrepareComparison(const RowComparer& comparer, SurveyedRow& row) {
  row.keys = comparer.KeysOf(*row.record, row.key);
  row.stored = AsStored(*row.record, row.key);
}

struct RowToPublish : RowInWork {
  absl::StatusOr<ReadyRecord> ready;  // has the record and its number
};

class Publisher {
 public:
  Publisher(Registrar& registrar, Vault& vault, const PublishOptions& options)
      : registrar_(registrar), vault_(vault), options_(options), comparer_(vault) {}

  PublishSummary& summary() { return summary_; }

  absl::Status Begin() {
    ASSIGN_OR_RETURN(Begun begun, BeginPublishing(registrar_, vault_, options_.revoke_lost));
    ASSIGN_OR_RETURN(const ApprovalRules rules, Approvals(vault_, NowMs()).Rules());
    if (!rules.empty()) intent_.emplace();
    ASSIGN_OR_RETURN(first_unsurveyed_, vault_.NextId());
    summary_.expired = begun.expired;
    finished_ = std::move(begun.batches);
    summary_.batches = finished_;
    for (const PublishedBatch& batch : finished_) summary_.attested += batch.count;
    return absl::OkStatus();
  }

  absl::StatusOr<Survey> SurveyRows(const Mapping& mapping) {
    SurveyHooks hooks;
    hooks.prepare = [&](SurveyedRow& row) { PrepareComparison(comparer_, row); };
    uint64_t at_last_turn = 0;
    hooks.between = [&](uint64_t rows, uint64_t total) {
      comparer_.Pause();
      options_.on_checking(rows, total);
      if (rows - at_last_turn < options_.batch_size) return absl::OkStatus();
      at_last_turn = rows;
      return LetOthersWork();
    };
    const auto check = [&](SurveyedRow& row) -> absl::StatusOr<std::string> {
      ASSIGN_OR_RETURN(Comparison found, comparer_.Compare(*row.record, row.key, row.keys, row.stored));
      ASSIGN_OR_RETURN(std::string reason, Check(row, found));
      if (reason.empty()) RETURN_IF_ERROR(Plan(row.place, found));
      return reason;
    };
    return SurveyFile(options_.file, mapping, check, hooks);
  }

  // The survey's question about each good row: a reason to refuse it, or "".
  absl::StatusOr<std::string> Check(ImportedRow& row, Comparison& found) {
    if (found.known == Known::kEnded && options_.again) brought_back_.push_back(row.line);
    if (found.known == Known::kOtherPerson) return kReasonOtherPerson;
    NoteKept(row, found, summary_);
    RETURN_IF_ERROR(NoteTwice(vault_, row, found, summary_));
    if (intent_ && (found.known == Known::kNew || (found.known == Known::kEnded && options_.again)))
      intent_->AddNew(*row.record);
    if (found.known != Known::kChanged) return "";
    if (!options_.correct) {
      const size_t number = row.record->type->key_slot;
      const bool same_number = found.before->record.values[number] == row.record->values[number];
      return same_number ? kChangedSincePublished : kOtherZeros;
    }
    if (intent_) intent_->AddCorrection(*found.newest, found.before->record, *row.record);
    RETURN_IF_ERROR(NoteCorrection(vault_, row, found, summary_));
    return "";
  }

  absl::Status Ask() {
    if (!brought_back_.empty()) {
      const size_t shown = std::min<size_t>(brought_back_.size(), 20);
      const std::span<const uint64_t> lines(brought_back_.data(), shown);
      RETURN_IF_ERROR(options_.ask(
          summary_,
          fmt::format(
              "{} of the records were revoked or erased before, and will be attested again: lines {}{}.",
              brought_back_.size(), fmt::join(lines, ", "), shown < brought_back_.size() ? ", ..." : "")));
    }
    if (summary_.corrected == 0) return absl::OkStatus();
    return options_.ask(summary_, fmt::format("{} {} corrected. Certificates of the old {} will be refused.",
                                              summary_.corrected,
                                              summary_.corrected == 1 ? "record will be" : "records will be",
                                              summary_.corrected == 1 ? "version" : "versions"));
  }

  absl::Status Permit(const Survey& survey) {
    const uint64_t exported = options_.out.empty() ? 0 : survey.good;
    return Approvals(vault_, NowMs()).Permit(intent_ ? intent_->Finish(survey.digest, exported) : Intent());
  }

  absl::Status PublishRows(const Mapping& mapping, const Survey& survey) {
    keep_until_ms_ = KeepUntilMs(mapping.keep_years);
    summary_.unchanged = unchanged_;
    if (planned_ > 0) RETURN_IF_ERROR(PublishPlanned(mapping, survey));
    RETURN_IF_ERROR(registrar_.TellDecisions());
    if (options_.out.empty()) return absl::OkStatus();
    return WriteCredentialFolder(registrar_.profile(), vault_, ids_, options_.out);
  }

 private:
  // An unchanged row is not read again, unless its credential is wanted.
  absl::Status Plan(uint64_t place, const Comparison& found) {
    if (found.known == Known::kUnchanged && options_.out.empty()) {
      ASSIGN_OR_RETURN(const bool counted, WasFinishedNow(*found.newest));
      if (!counted) ++unchanged_;
      return absl::OkStatus();
    }
    is_planned_.resize(place);
    is_planned_.push_back(true);
    is_stranger_.resize(place);
    is_stranger_.push_back(found.is_stranger);
    ++planned_;
    if (found.known == Known::kNew || found.known == Known::kChanged) ++expected_;
    return absl::OkStatus();
  }

  // Records are made ready ahead of their turn. But only then are they compared with the vault, which others may have changed.
  absl::Status PublishPlanned(const Mapping& mapping, const Survey& survey) {
    RETURN_IF_ERROR(vault_.ExpectRecords(expected_, options_.on_rebuilding));
    ASSIGN_OR_RETURN(std::unique_ptr<FileSource> source, FileSource::Open(options_.file));
    source->Follow(survey.trail);
    ASSIGN_OR_RETURN(std::unique_ptr<RecordReader> records,
                     OpenRecords(*source, mapping, /*is_checked=*/true));
    RowPipeline<RowToPublish> pipeline;
    pipeline.wants = [&](uint64_t place) { return place < is_planned_.size() && is_planned_[place]; };
    pipeline.prepare = [&](RowToPublish& row) {
      row.ready = row.ok() ? MakeReady(vault_, std::make_unique<HeldRecord>(row.key, *std::move(row.record)))
                           : FileChanged(options_.file);
    };
    uint64_t done = 0;
    pipeline.take = [&](std::span<RowToPublish> rows) -> absl::Status {
      for (RowToPublish& row : rows) {
        RETURN_IF_ERROR(row.ready.status());
        if (is_stranger_[row.place]) row.ready->keys.not_before = first_unsurveyed_;
        RETURN_IF_ERROR(Take(*row.ready));
        if (gathered_.size() == options_.batch_size) RETURN_IF_ERROR(PublishGathered());
        options_.on_progress(done++, planned_);
      }
      comparer_.Pause();
      return absl::OkStatus();
    };
    RETURN_IF_ERROR(pipeline.Run(*records));
    if (source->Finish() != survey.digest) return FileChanged(options_.file);
    return gathered_.empty() ? absl::OkStatus() : PublishGathered();
  }

  // A table can take hours. But what others decide meanwhile must not be undone by rows that are older: with `correct` and
  // `again` they wait until the end.
  absl::Status LetOthersWork() {
    return options_.correct || options_.again ? absl::OkStatus() : registrar_.LetOthersWork();
  }

  // Rows of batches that this run found pending are counted as attested.
  absl::StatusOr<bool> WasFinishedNow(uint64_t id) {
    if (finished_.empty()) return false;
    ASSIGN_OR_RETURN(const Version version, vault_.Get(id));
    return std::any_of(finished_.begin(), finished_.end(), [&](const PublishedBatch& batch) {
      return version.attestation && *version.attestation - batch.first_attestation < batch.count;
    });
  }

  absl::Status Take(ReadyRecord& ready) {
    ASSIGN_OR_RETURN(const Comparison found,
                     comparer_.Compare(ready.held->record, ready.held->number, ready.keys));
    const Known known = found.known;
    const bool ended = known == Known::kRevokedInRegister || (known == Known::kEnded && !options_.again);
    const bool left_out =
        ended || known == Known::kOtherPerson || (known == Known::kChanged && !options_.correct);
    if (known == Known::kUnchanged) {
      ASSIGN_OR_RETURN(const bool counted, WasFinishedNow(*found.newest));
      if (!counted) ++summary_.unchanged;
      if (!options_.out.empty()) ids_.push_back(*found.newest);
    }
    if (ended) ++summary_.ended;
    if (known == Known::kUnchanged || left_out) return absl::OkStatus();
    if (known == Known::kChanged) ready.held->replaces = found.newest;
    if (found.kept_by_hand) {  // so it has other values now
      ready.held->by_hand = found.before->by_hand;
      ASSIGN_OR_RETURN(ready, MakeReady(vault_, std::move(ready.held)));
    }
    // Nobody else adds records before this batch is in the vault.
    if (found.is_stranger) ready.keys.not_before = UINT64_MAX;
    gathered_.reserve(options_.batch_size);
    gathered_.push_back(std::move(ready));
    return absl::OkStatus();
  }

  absl::Status PublishGathered() {
    comparer_.Pause();
    ASSIGN_OR_RETURN(const PublishedBatch batch,
                     registrar_.AttestReady(std::exchange(gathered_, {}), keep_until_ms_));
    if (summary_.still_suspended > 0) RETURN_IF_ERROR(registrar_.TellDecisions());  // not hours later
    summary_.attested += batch.count;
    summary_.batches.push_back(batch);
    if (!options_.out.empty()) {
      ASSIGN_OR_RETURN(const uint64_t end, vault_.NextId());  // nobody else has had the key since
      for (uint64_t id = end - batch.count; id < end; ++id) ids_.push_back(id);
    }
    return LetOthersWork();
  }

  Registrar& registrar_;
  Vault& vault_;
  const PublishOptions& options_;
  RowComparer comparer_;
  std::vector<bool> is_planned_;   // by the place of a row: whether it is read again
  std::vector<bool> is_stranger_;  // likewise: Comparison::is_stranger in the survey
  uint64_t first_unsurveyed_ = 0;  // the survey has seen all versions with smaller ids
  uint64_t planned_ = 0;
  uint64_t expected_ = 0;                 // records for the vault
  uint64_t unchanged_ = 0;                // and not planned
  std::vector<uint64_t> brought_back_;    // lines of records that had ended
  std::vector<PublishedBatch> finished_;  // that earlier runs had begun
  std::vector<uint64_t> ids_;             // of the rows, if their credentials are wanted
  std::optional<TableIntent> intent_;     // if the office has rules
  uint64_t keep_until_ms_ = 0;
  std::vector<ReadyRecord> gathered_;  // for the next batch
  PublishSummary summary_;
};

void Report(Survey& survey, const Mapping& mapping, const ledger::LookupRules& lookups,
            PublishSummary& summary) {
  if (survey.seen && survey.good > 0) summary.unsearchable = FindUnsearchable(*survey.seen, lookups);
  summary.rows = survey.good;
  summary.refused = survey.bad;
  summary.refusals = std::move(survey.refusals);
  summary.sums = std::move(survey.sums);
  summary.odd = std::move(survey.odd);
  summary.warnings = std::move(survey.warnings);
  summary.examples = std::move(survey.examples);
  if (mapping.keep_years == 0) {
    summary.warnings.push_back(
        {"", "no_keep_years",
         "The mapping has no keep_years, so these records are kept until you erase them. For how "
         "many years does your law allow you to keep them?"});
  }
}

std::string BadRowsFile(const PublishOptions& options) {
  const Path file(options.file);
  const bool is_workbook = absl::EqualsIgnoreCase(file.extension().string(), ".xlsx");
  const Path folder = options.out.empty() ? file.parent_path() : Path(options.out);
  return (folder / ("refused-" + file.filename().string() + (is_workbook ? ".csv" : ""))).string();
}

}  // namespace

absl::StatusOr<PublishSummary> CheckFile(const PublishOptions& options, Vault* vault,
                                         const ledger::LookupRules& lookups) {
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMapping(options));
  PublishSummary summary;
  std::optional<RowComparer> comparer;
  SurveyHooks hooks;
  if (vault != nullptr) {
    comparer.emplace(*vault);
    hooks.prepare = [&](SurveyedRow& row) { PrepareComparison(*comparer, row); };
  }
  hooks.between = [&](uint64_t rows, uint64_t total) {
    if (comparer) comparer->Pause();
    options.on_checking(rows, total);
    return absl::OkStatus();
  };
  const auto compare = [&](SurveyedRow& row) -> absl::StatusOr<std::string> {
    if (!comparer) return "";
    ASSIGN_OR_RETURN(Comparison found, comparer->Compare(*row.record, row.key, row.keys, row.stored));
    if (found.known == Known::kOtherPerson) return kReasonOtherPerson;
    NoteKept(row, found, summary);
    RETURN_IF_ERROR(NoteTwice(*vault, row, found, summary));
    summary.unchanged += found.known == Known::kUnchanged ? 1 : 0;
    summary.ended += found.known == Known::kEnded || found.known == Known::kRevokedInRegister ? 1 : 0;
    if (found.known == Known::kChanged) RETURN_IF_ERROR(NoteCorrection(*vault, row, found, summary));
    return "";
  };
  ASSIGN_OR_RETURN(Survey survey, SurveyFile(options.file, mapping, compare, hooks));
  Report(survey, mapping, lookups, summary);
  return summary;
}

absl::StatusOr<PublishSummary> Publish(Registrar& registrar, Vault& vault, const PublishOptions& options) {
  if (std::error_code ignored; std::filesystem::is_other(options.file, ignored)) {
    return absl::InvalidArgumentError(
        options.file + " is a pipe or a device, but the table is read twice: save it as a file");
  }
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMapping(options));
  if (!options.out.empty()) RETURN_IF_ERROR(PrepareCredentialFolder(options.out));
  Publisher publisher(registrar, vault, options);
  RETURN_IF_ERROR(publisher.Begin());
  ASSIGN_OR_RETURN(Survey survey, publisher.SurveyRows(mapping));
  PublishSummary& summary = publisher.summary();
  Report(survey, mapping, LookupRulesOf(registrar.trust(), registrar.profile().agency), summary);
  if (survey.bad > 0) {
    if (!options.skip_bad || survey.unreadable) return std::move(summary);
    summary.refused_file = BadRowsFile(options);
    RETURN_IF_ERROR(WriteBadRows(options.file, mapping, survey, summary.refused_file));
  }
  RETURN_IF_ERROR(options.on_checked(summary));
  RETURN_IF_ERROR(publisher.Ask());
  RETURN_IF_ERROR(publisher.Permit(survey));
  RETURN_IF_ERROR(publisher.PublishRows(mapping, survey));
  return std::move(summary);
}

}  // namespace symbolon::office
