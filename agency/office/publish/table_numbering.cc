#include "office/publish/table_numbering.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/publish/file_source.h"
#include "office/publish/lines_text.h"
#include "office/vault/records/filings.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {
namespace {

// Searching for a row's person is slow. Among rows that seem new, it is done for the first ones, and then now and again.
constexpr uint64_t kStrangersSearched = 128, kRowsPerSearch = 1024;
// Other rows are all searched for, until that has read so many records: a person may have thousands of namesakes.
constexpr uint64_t kMostReadForOthers = 16'384;
constexpr size_t kMostMovedKept = 10'000, kRowsReadAhead = 1000;
// Fewer copies of published records under unrelated numbers are taken for people who were registered twice.
constexpr size_t kFewestUnrelated = 3;

absl::StatusOr<std::vector<MovedRow>> MovedAmong(Vault& vault, const ImportedRow& row,
                                                 const Comparison& found, std::set<RecordId> ids,
                                                 const std::vector<RecordId>& hinted) {
  ids.erase(found.newest.value_or(kNoRecord));
  std::vector<MovedRow> all;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault, id));
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(id));
    if (!stored.held || !IsMoreThanUndoneImport(stored) || access != Access::kChange) continue;
    if (vault.hashes().HasLocalNumbers(*row.record->type) && stored.held->office != vault.log().office())
      continue;
    ASSIGN_OR_RETURN(const Bytes before, Filings(vault).FiledNumber(id, stored.held->number));
    const bool is_hinted = std::ranges::count(hinted, id) > 0,
               is_related = is_hinted || AreNumbersRelated(before, row.key);
    const Resemblance resemblance = ResemblanceOf(*stored.held, *row.record);
    const Resemblance enough = is_related ? Resemblance::kSimilar : Resemblance::kIdentical;
    if (resemblance >= (HasFoundItsRecord(found) ? Resemblance::kIdentical : enough) && before != row.key)
      all.push_back({id, row.line, before, row.key, resemblance, is_related,
                     stored.version.standing == Standing::kValid && !stored.suspended});
  }
  std::ranges::sort(all, std::greater(),
                    [](const MovedRow& one) { return std::tuple(one.is_related, one.resemblance, one.id); });
  return all;
}

}  // namespace

bool HasFoundItsRecord(const Comparison& found) {
  return found.newest && found.known != Known::kOtherPerson && !found.is_erased;
}

absl::StatusOr<std::vector<MovedRow>> FindMoved(Vault& vault, const ImportedRow& row, const Comparison& found,
                                                std::vector<RecordId> hinted, uint64_t* records_read) {
  if (found.with_shorter_number) hinted.push_back(*found.with_shorter_number);
  std::set<RecordId> ids(hinted.begin(), hinted.end());
  if (found.with_shorter_number) {
    ASSIGN_OR_RETURN(std::vector<MovedRow> near, MovedAmong(vault, row, found, ids, hinted));
    if (!near.empty() && near[0].resemblance == Resemblance::kIdentical) return near;
  }
  ASSIGN_OR_RETURN(const auto matches, PeopleIndex(vault).Find(SubjectsOf(*row.record)[0], &*row.record));
  if (records_read != nullptr) *records_read += 1 + matches.size();
  for (const PersonMatch& match : matches) {
    if (ResemblanceOf(match.held, *row.record) != Resemblance::kNone) ids.insert(match.id);
  }
  return MovedAmong(vault, row, found, std::move(ids), hinted);
}

absl::Status TableNumbering::Review(const ImportedRow& row, Comparison& found) {
  if (HasFoundItsRecord(found)) {
    seen_.Add(*found.newest);
    has_published_records_ = true;
    return absl::OkStatus();
  }
  if (found.returning) {  // It continues a record whose publication was undone.
    seen_.Add(found.returning->version.id);
    return absl::OkStatus();
  }
  if (found.is_erased) return ReviewErased(row, found);
  if (row.is_short) return absl::OkStatus();  // It publishes nobody a second time.
  const uint64_t place = ++(found.is_stranger ? strangers_ : others_);
  const bool is_early =
      found.is_stranger ? place <= kStrangersSearched : read_for_others_ < kMostReadForOthers;
  if (!is_early && !found.with_shorter_number && place % kRowsPerSearch != 0) return absl::OkStatus();
  if (moved_.size() == kMostMovedKept || row.status == RowStatus::kLeaveOut) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<MovedRow> moved,
                   FindMoved(vault_, row, found, {}, found.is_stranger ? nullptr : &read_for_others_));
  if (moved.empty() || moved[0].resemblance < Resemblance::kSamePerson || seen_.Has(moved[0].id))
    return absl::OkStatus();
  moved_.emplace(moved[0].id, moved[0]);
  if (found.is_stranger) strangers_ = 0;
  if (moved_.size() < kFewestUnrelated) read_for_others_ = 0;
  return absl::OkStatus();
}

// A register's full export usually still has the erased row. That must neither stop the export, nor return with a decision that
// is meant for other rows.
absl::Status TableNumbering::ReviewErased(const ImportedRow& row, Comparison& found) {
  if (!found.may_be_another || options_.again || row.IsLeftOut()) return absl::OkStatus();
  if (!has_published_records_) {
    ASSIGN_OR_RETURN(has_published_records_, BeginsWithPublishedRecords());
  }
  if (!*has_published_records_ || options_.decision == ledger::Status::kRevoked) {
    const std::optional<RecordId> erased = found.newest;
    found = DoubtOfErased();
    found.ended_with_number = erased;
  } else if (erased_.size() < kMaxShown) {
    erased_[row.line] = row.key;
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> TableNumbering::BeginsWithPublishedRecords() {
  if (std::error_code ignored; !std::filesystem::is_regular_file(options_.file, ignored)) return true;
  ASSIGN_OR_RETURN(const auto source, FileSource::Open(options_.file));
  ASSIGN_OR_RETURN(const auto records, OpenRecords(*source, mapping_));
  ImportedRow row;
  for (size_t read = 0; read < kRowsReadAhead; ++read) {
    ASSIGN_OR_RETURN(const bool more, records->Next(row));
    if (!more) break;
    if (!row.ok()) continue;
    ASSIGN_OR_RETURN(const Comparison found, CompareWithVersions(vault_, *row.record, row.key));
    if (HasFoundItsRecord(found)) return true;
  }
  return false;
}

void TableNumbering::Finish(Survey& survey, PublishSummary& summary) {
  std::vector<uint64_t> lines;
  lines.reserve(erased_.size());
  for (const auto& [line, number] : erased_) lines.push_back(line);
  const auto sum = [&](const char* reason, const char* sentence) {
    return ReasonSum{"", reason, sentence, lines.size(), LinesText(lines).substr(sizeof "lines")};
  };
  if (!lines.empty()) {
    survey.warnings.push_back(
        sum(kErasedNumber,
            "This number was erased, so the row is left out. If it is the erased person's, confirm that once "
            "with --decide revoked. "
            "If it is somebody else's, publish it in a table of its own with --decide valid."));
  }
  summary.erased_numbers = std::move(erased_);
  lines.clear();
  bool is_related = false, is_valid = false;
  for (const auto& [id, moved] : moved_) {
    if (seen_.Has(id)) continue;
    lines.push_back(moved.line);
    is_related |= moved.is_related;
    is_valid |= moved.is_valid;
  }
  if (!is_related && (!is_valid || lines.size() < kFewestUnrelated)) return;
  std::ranges::sort(lines);
  survey.sums = {sum(kNewNumbering,
                     "These records are published under other numbers, so nothing of this table is "
                     "published. If the register builds its numbers "
                     "in a new way, run `symbolon records renumber` with this table and mapping first. "
                     "Otherwise correct the mapping.")};
  survey.refusals = {{lines[0], "", kNewNumbering, survey.sums[0].sentence}};
  survey.unreadable = true;
  survey.bad += std::exchange(survey.good, 0);
}

}  // namespace symbolon::office
