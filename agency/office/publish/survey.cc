#include "office/publish/survey.h"

#include <absl/strings/match.h>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sodium.h>
#include <zlib.h>

#include <ctime>
#include <filesystem>

#include "base/status_macros.h"
#include "client/documents/chip/chip_slots.h"
#include "client/documents/vds_nc.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "office/publish/file_source.h"
#include "office/publish/keys_on_disk.h"
#include "office/publish/lines_text.h"
#include "office/publish/row_pipeline.h"
#include "office/publish/unread_columns.h"
#include "office/publish/unsearchable.h"
#include "office/rules/admission_words.h"
#include "tables/proposal/column_changes.h"
#include "tables/record_rules.h"
#include "tables/table/encoding_check.h"
#include "tables/table/spreadsheet_text.h"
#include "tables/text/damaged_letters.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kLinesInSum = 5;
constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";  // also Excel needs it

constexpr char kReasonsHeading[] = "⚠ What is wrong";

std::string SentenceFor(std::string_view reason) {
  if (const std::string_view sentence = RowSentence(reason); !sentence.empty()) return std::string(sentence);
  if (reason == kNoBirthDate) return "These rows have no date of birth. They will be published without it.";
  return "These rows have no family name. They will be published without it.";
}

Refused AsRefused(const Refusal& r) {
  return {r.line, r.column, std::string(r.reason_code()), std::string(identity::ReasonSentence(r.reason)),
          r.earlier_line};
}

// Returns whether it is to be shown, because there are not many of the kind.
bool CountInSum(const Refused& refused, std::vector<ReasonSum>& sums) {
  auto sum = std::ranges::find_if(sums, [&](const ReasonSum& s) {
    return s.column == refused.column && s.reason == refused.reason &&
           (s.sentence == kKeptRefused) == (refused.why == kKeptRefused);
  });
  if (sum == sums.end()) sum = sums.insert(sum, {refused.column, refused.reason, refused.why});
  if (++sum->rows <= kLinesInSum) {
    sum->lines += fmt::format("{}{}", sum->lines.empty() ? "" : ", ", refused.line);
    if (refused.earlier_line > 0) sum->lines += fmt::format(" (like line {})", refused.earlier_line);
  } else if (sum->rows == kLinesInSum + 1) {
    sum->lines += ", ...";
  }
  return sum->rows <= kMaxShown;
}

void Note(const RecordReader& records, const RowInWork* row, Refused refused, std::vector<ReasonSum>& sums,
          std::vector<Refused>& shown) {
  if (!CountInSum(refused, sums)) return;
  if (row != nullptr) refused.row = records.AsItStands(*row, refused.column);
  shown.push_back(std::move(refused));
}

// The terminating zero of each cell separates it from the next.
uint32_t ChecksumOfRow(const TableRow& cells) {
  uint32_t checksum = 0;
  for (const std::string& cell : cells.fields)
    checksum = static_cast<uint32_t>(
        crc32_z(checksum, reinterpret_cast<const Bytef*>(cell.c_str()), cell.size() + 1));
  return checksum;
}

// A quotation mark that is never closed swallows the following rows.
bool HidesRows(const SurveyedRow& row) {
  const auto has_lines = [](const std::string& cell) { return std::ranges::count(cell, '\n') > 0; };
  return std::ranges::any_of(row.refusals, identity::IsOfWholeFile, &Refusal::reason) ||
         row.cells.problem == identity::RejectCode::kRowTooLong ||
         (row.cells.problem && row.cells.problem_field < row.cells.fields.size() &&
          row.cells.problem != identity::RejectCode::kWrongColumnCount &&
          has_lines(row.cells.fields[row.cells.problem_field]));
}

void NoteBadRow(const RecordReader& records, const SurveyedRow& row, const std::string& other,
                Survey& survey) {
  ++survey.bad;
  if (row.ok() && (other == kNeedsDecision || other == kOtherTwin)) {
    ++(row.may_be_misread ? survey.differing : survey.held);
    survey.waits_for_clerk |= row.may_be_misread;
  }
  const bool is_kept_refused = row.ok() && other == kNeedsDecision && row.is_kept_refused;
  if (is_kept_refused) ++survey.kept_refused;
  if (row.ok() && other == kChangedSincePublished) ++survey.differing;
  BadRow bad{.line = row.line};
  const auto add = [&](Refused refused) {
    bad.reasons += (bad.reasons.empty() ? "" : " ") + refused.Text();
    Note(records, &row, std::move(refused), survey.sums, survey.refusals);
  };
  for (const Refusal& r : row.refusals) {
    if (row.has_only_status && r.reason == identity::RejectCode::kDuplicateKey) continue;
    Refused refused = AsRefused(r);
    const TableRow& read = row.cells.problem ? row.cells : records.table().header();
    if (read.encoding_fault)
      refused.why = ExplainEncodingFault(*read.encoding_fault, records.table().encoding(),
                                         "`encoding` under [csv] in the mapping");
    add(std::move(refused));
    survey.unreadable |= identity::IsOfWholeFile(r.reason);
  }
  if (HidesRows(row))
    survey.first_unread_line = std::min(survey.first_unread_line.value_or(row.line), row.line);
  if (!other.empty()) add({row.line, "", other, is_kept_refused ? kKeptRefused : SentenceFor(other)});
  if (other == kNeedsDecision && !row.objections.empty() && survey.refusals.back().line == row.line)
    survey.refusals.back().why = row.objections;
  if (row.status > RowStatus::kValid && !row.ok()) {
    if (!row.status_applies) add(AsRefused({row.line, "", identity::RejectCode::kStatusNotApplied}));
    // The earlier row with its number would be published as valid.
    survey.unreadable |=
        !row.has_only_status &&
        std::ranges::count(row.refusals, identity::RejectCode::kDuplicateKey, &Refusal::reason) > 0;
  }
  survey.bad_rows.push_back(std::move(bad));
}

void NoteRowInDoubt(const RecordReader& records, const SurveyedRow& row, Survey& survey) {
  for (uint64_t* const count : {&survey.bad, &survey.held, &survey.in_doubt}) ++*count;
  BadRow bad{.line = row.line};
  for (const Refusal& doubt : row.doubts) {
    bad.reasons += AsRefused(doubt).Text() + " ";
    Note(records, &row, AsRefused(doubt), survey.sums, survey.refusals);
  }
  bad.reasons += kWaitsForAnswer;
  survey.bad_rows.push_back(std::move(bad));
}

// The answer "none" has left too little of the row. Like a row in doubt, it stops no other.
void NoteEmptiedRow(const RecordReader& records, const SurveyedRow& row, Survey& survey) {
  ++survey.bad;
  ++survey.held;
  BadRow bad{.line = row.line};
  for (const Refusal& fault : row.by_answers.refusals) {
    bad.reasons += (bad.reasons.empty() ? "" : " ") + AsRefused(fault).Text();
    Note(records, &row, AsRefused(fault), survey.sums, survey.refusals);
  }
  survey.bad_rows.push_back(std::move(bad));
}

void FindWhatItLacks(const Mapping& mapping, SurveyedRow& row) {
  row.lacks.clear();
  for (const FieldMapping& field : mapping.fields) {
    const bool is_birth = field.slot->type == identity::ValueType::kBirthDate;
    const bool is_family = field.slot->presence == identity::Presence::kRequiredOneName;
    if (!is_birth && !is_family) continue;
    // A single name is the family name, whatever its column.
    const bool has_it =
        is_family ? RecordReader::IsFilled(row, field) : row.record->values[field.slot->number].has_value();
    if (!has_it) row.lacks.push_back(&field);
  }
}

void NoteGoodRow(const RecordReader& records, const Mapping& mapping, SurveyedRow& row, Survey& survey) {
  for (const Refusal& w : row.warnings) Note(records, &row, AsRefused(w), survey.warnings, survey.odd);
  for (const RecordProblem& w : std::exchange(row.remarks, {}))
    Note(records, &row, {row.line, "", w.reason, w.sentence}, survey.warnings, survey.odd);
  if (row.IsLeftOut()) {
    ++survey.left_out;
    return;
  }
  if (row.has_only_status && !row.is_new) row.lacks.clear();
  for (const FieldMapping* const field : row.lacks) {
    const bool is_birth = field->slot->type == identity::ValueType::kBirthDate;
    if (is_birth && row.record->values[field->slot->number]) continue;  // it was corrected by hand
    const char* const reason = is_birth ? kNoBirthDate : kNoFamilyName;
    Note(records, &row, {row.line, field->ReportedColumn(), reason, SentenceFor(reason)}, survey.warnings,
         survey.odd);
  }
  if (!row.is_short)
    NoteAttributes(*row.record, survey.seen ? *survey.seen : survey.seen.emplace(*mapping.type));
  if (++survey.good > kMostExamples) return;
  survey.example_numbers.push_back(row.AsRegistered());
  survey.examples.push_back({std::move(row.key), *std::move(row.record)});
}

// What most rows lack is no mistake.
void ForgetWhatIsUsual(Survey& survey) {
  const auto is_usual = [&](const ReasonSum& w) {
    return (w.reason == kNoBirthDate || w.reason == kNoFamilyName) && w.rows * 2 > survey.good;
  };
  for (const ReasonSum& w : survey.warnings) {
    if (is_usual(w))
      std::erase_if(survey.odd,
                    [&](const Refused& r) { return r.column == w.column && r.reason == w.reason; });
  }
  std::erase_if(survey.warnings, is_usual);
}

// What the file has instead, where that helps.
void NameWhatIsThere(const Table& table, Survey& survey) {
  std::vector<std::string> sheets;
  for (const Table::SheetFit& sheet : table.sheets()) sheets.push_back(sheet.name);
  // In a heading, an underscore stands for a space, and not for a lost letter.
  const auto is_misread = [](std::string heading) {
    std::ranges::replace(heading, '_', ' ');
    return HasDamagedLetters(heading);
  };
  for (ReasonSum& sum : survey.sums) {
    if (sum.reason == identity::ReasonName(identity::RejectCode::kMissingColumn))
      sum.sentence += fmt::format(" The file has: {}.", fmt::join(table.header().fields, "; "));
    if (sum.reason == identity::ReasonName(identity::RejectCode::kMissingColumn) &&
        std::ranges::any_of(table.header().fields, is_misread))
      sum.sentence += " Its letters look misread: does it have another encoding than the mapping says?";
    if (sum.reason == identity::ReasonName(identity::RejectCode::kSeveralSheets))
      sum.sentence += fmt::format(" Add --sheet with one of: {}.", fmt::join(sheets, "; "));
  }
}

// A column that is misread spoils rows that have no fault of their own.
void NoteMisreadColumns(const RecordReader& records, Survey& survey) {
  for (const Refusal& doubt : records.MisreadColumns()) {
    const Refused refused = AsRefused(doubt);
    survey.sums.insert(survey.sums.begin(),
                       {refused.column, refused.reason, refused.why, 1, std::to_string(doubt.line)});
    survey.refusals.insert(survey.refusals.begin(), refused);
    survey.unreadable = true;
    survey.bad += std::exchange(survey.good, 0);
    survey.examples.clear();
    survey.example_numbers.clear();
  }
}

Refused AsWarning(const ColumnChange& change, uint64_t line) {
  Refused status = AsRefused({line, change.column, identity::RejectCode::kStatusNotRead});
  if (change.first_line > 0) status.why += fmt::format(" See line {}.", change.first_line);
  return status;
}

void NoteColumnChanges(const RecordReader& records, Survey& survey) {
  survey.columns = records.table().header().fields;
  for (const ColumnChange& change : survey.column_changes) {
    Note(records, nullptr, AsWarning(change, records.table().header().line), survey.warnings, survey.odd);
    survey.questions[change.column] = change.codes;
    survey.columns.resize(std::max(survey.columns.size(), change.position + 1));
  }
  survey.columns = DistinctNames(survey.columns);
}

// Their rows are refused, but the records stay valid meanwhile.
void NoteUnknownStatuses(const Mapping& mapping, Survey& survey) {
  for (const Refused& refused : survey.refusals) {
    const identity::Canonical<Bytes> text = identity::CanonicalText(refused.row.value);
    const auto status = std::ranges::find(mapping.statuses, refused.column, &StatusMapping::column);
    if (status != mapping.statuses.end() && text.ok() && !text->empty() && !status->Find(*text))
      survey.questions[refused.column].merge(CodesOfText(*text));
  }
}

// Takes the rows of one reading.
class Surveyor {
 public:
  Surveyor(const Mapping& mapping, RecordReader& records, const RowCheck& check, const SurveyHooks& hooks)
      : mapping_(mapping),
        records_(records),
        check_(check),
        hooks_(hooks),
        doubts_(mapping, records, hooks.doubts) {}

  uint64_t rows() const { return survey_.good + survey_.bad + survey_.left_out; }

  // Thread-safe.
  void Prepare(SurveyedRow& row) const {
    row.by_answers = row.ok() ? doubts_.Prepare(row) : EmptiedRow();
    if (!row.ok()) return;
    FindWhatItLacks(mapping_, row);
    hooks_.prepare(row);
  }

  absl::Status Take(SurveyedRow& row) {
    const WipeOnExit wipe(row.stored);
    survey_.checksum_of_cells += ChecksumOfRow(row.cells);
    const bool counts_as_valid = row.ok() && row.status <= RowStatus::kValid;
    RETURN_IF_ERROR(records_.FindRepeated(row));
    ASSIGN_OR_RETURN(const std::string refusal, Judge(row));
    if (counts_as_valid) {
      if (!watch_) watch_.emplace(mapping_, records_.table().header().fields, records_.positions());
      watch_->See(row.cells, row.place, row.is_new && row.ok() && refusal.empty());
    }
    if (row.ok() && refusal.empty()) {
      NoteGoodRow(records_, mapping_, row, survey_);
    } else if (row.status == RowStatus::kLeaveOut) {
      ++survey_.left_out;  // A draft need not be complete.
    } else if (refusal == kDoubtfulValue) {
      return TakeInDoubt(row);
    } else {
      NoteBadRow(records_, row, refusal, survey_);
    }
    return absl::OkStatus();
  }

  absl::StatusOr<Survey> Finish() {
    if (survey_.first_unread_line && !mapping_.statuses.empty()) {
      survey_.sums.push_back(
          {"", "statuses_not_read",
           fmt::format("From line {} on, some or all rows could not be read. Their revocations and "
                       "suspensions were not applied, so those papers stay valid until you mend the table.",
                       *survey_.first_unread_line)});
    }
    ForgetWhatIsUsual(survey_);
    if (watch_) survey_.column_changes = watch_->Finish();
    std::erase_if(survey_.column_changes,
                  [&](const ColumnChange& one) { return IsOrdinaryChange(mapping_, one); });
    NoteColumnChanges(records_, survey_);
    RETURN_IF_ERROR(NoteWarningsOfTable());
    NoteUnknownStatuses(mapping_, survey_);
    NoteMisreadColumns(records_, survey_);
    NameWhatIsThere(records_.table(), survey_);
    survey_.doubts = doubts_.Finish();
    return std::move(survey_);
  }

 private:
  // Returns why the RowCheck refuses a good row, or "".
  absl::StatusOr<std::string> Judge(SurveyedRow& row) {
    if (row.ok()) return JudgeGood(row);
    row.status_applies = false;
    for (const ImportedRow& reading : records_.Salvage(row)) {
      ASSIGN_OR_RETURN(const bool applies, hooks_.refused(reading, row.cells));
      row.status_applies |= applies;
    }
    return "";
  }

  // The source keeps a person's answer only for the rows that needed it, because the question has shown no others.
  absl::StatusOr<std::string> JudgeGood(SurveyedRow& row) {
    NoteSharedNumbers(row);
    CountWholeNames(row);
    const std::vector<Refusal> real = doubts_.Settle(row);
    ASSIGN_OR_RETURN(std::string refusal, check_(row));
    if (row.IsLeftOut()) return refusal;
    if (!row.is_unchanged) doubts_.KeepGiven(row, real, DoubtAnswer::kReal);
    if (!row.emptied.empty())
      doubts_.KeepGiven(row, row.by_answers.with_all_cells->warnings, DoubtAnswer::kNone);
    if (row.is_new) {
      is_new_on_line_.resize(row.line);
      is_new_on_line_.push_back(true);
    }
    return refusal;
  }

  absl::Status TakeInDoubt(SurveyedRow& row) {
    if (doubts_.HasAnswer(row, row.doubts, DoubtAnswer::kLeaveOut)) {
      doubts_.KeepGiven(row, row.doubts, DoubtAnswer::kLeaveOut);
      ++survey_.left_out;
      return absl::OkStatus();
    }
    if (!row.by_answers.refusals.empty() && doubts_.HasAnswer(row, row.doubts, DoubtAnswer::kNone)) {
      doubts_.KeepGiven(row, row.doubts, DoubtAnswer::kNone);
      NoteEmptiedRow(records_, row, survey_);
    } else {
      doubts_.Hold(row, row.doubts);
      NoteRowInDoubt(records_, row, survey_);
    }
    return hooks_.held_in_doubt(row);
  }

  // The first row with a number is as doubtful as the second, but it has been taken by then.
  void NoteSharedNumbers(const SurveyedRow& row) {
    for (const Refusal& warning : row.warnings) {
      const uint64_t first = warning.earlier_line;
      if (warning.reason != identity::RejectCode::kSharedNumber || first >= is_new_on_line_.size() ||
          !is_new_on_line_[first])
        continue;
      is_new_on_line_[first] = false;
      first_with_number_.push_back({first, warning.column, warning.reason, row.line});
    }
  }

  // A few people have several names, none of which is a family name. So only the whole table shows this doubt.
  void CountWholeNames(SurveyedRow& row) {
    constexpr auto kWholeName = identity::RejectCode::kWholeName;
    for (const Refusal& warning : row.warnings) {
      if (warning.reason == kWholeName) ++whole_names_[warning.column];
    }
    std::erase_if(row.warnings, [&](const Refusal& warning) {
      return warning.reason == kWholeName &&
             std::ranges::none_of(hooks_.doubts.late, [&](const Refusal& late) {
               return late.reason == kWholeName && late.column == warning.column;
             });
    });
  }

  absl::Status NoteWarningsOfTable() {
    ASSIGN_OR_RETURN(std::vector<Refusal> warnings, records_.Warnings());
    ASSIGN_OR_RETURN(std::vector<Refusal> of_columns, hooks_.warn_of_columns(survey_));
    for (Refusal& warning : of_columns) {
      warning.line = records_.table().header().line;
      if (std::ranges::count(warnings, warning) == 0) warnings.push_back(warning);
    }
    for (const auto& [column, count] : whole_names_) {
      if (count * 2 >= rows())
        warnings.push_back({records_.table().header().line, column, identity::RejectCode::kWholeName});
    }
    std::ranges::copy(first_with_number_, std::back_inserter(warnings));
    for (const Refusal& warning : warnings) {
      if (doubts_.AddLate(warning))
        Note(records_, nullptr, AsRefused(warning), survey_.warnings, survey_.odd);
    }
    return absl::OkStatus();
  }

  const Mapping& mapping_;
  RecordReader& records_;
  const RowCheck& check_;
  const SurveyHooks& hooks_;
  TableDoubts doubts_;
  std::map<std::string, uint64_t> whole_names_;  // by column
  std::vector<bool> is_new_on_line_;
  std::vector<Refusal> first_with_number_;
  std::optional<ColumnWatch> watch_;
  Survey survey_;
};

}  // namespace

absl::StatusOr<Mapping> LoadMapping(const PublishOptions& options) {
  ASSIGN_OR_RETURN(Bytes text, files::ReadWholeFile(options.mapping_file, kMaxMappingBytes));
  ASSIGN_OR_RETURN(Mapping mapping, ParseMapping(text, options.mapping_file));
  if (!options.sheet.empty()) mapping.table.sheet = options.sheet;
  if (!options.out.empty()) RETURN_IF_ERROR(Annotate(documents::CheckIsNoEvisa(*mapping.type), "--out"));
  if (!options.record_type.empty() && options.record_type != mapping.type->name) {
    return absl::InvalidArgumentError(fmt::format("{} maps to record type {}, not {}", options.mapping_file,
                                                  mapping.type->name, options.record_type));
  }
  return mapping;
}

std::string LatestToday() {
  return LatestDay(NowMs());
}

absl::StatusOr<std::unique_ptr<RecordReader>> OpenRecords(FileSource& source, const Mapping& mapping,
                                                          bool is_checked) {
  ImportOptions options;
  options.is_checked = is_checked;
  randombytes_buf(options.fingerprint_key.data(), options.fingerprint_key.size());
  const std::time_t now = std::time(nullptr);
  options.current_year = fmt::gmtime(now).tm_year + 1900;
  options.today = LatestToday();
  options.read_chip = documents::SetChipSlots;
  options.overflow = std::make_shared<KeysOnDisk>();
  return RecordReader::Create(mapping, options, source.AsTable());
}

absl::StatusOr<Survey> SurveyFile(const std::string& file, const Mapping& mapping, const RowCheck& check,
                                  const SurveyHooks& hooks) {
  ASSIGN_OR_RETURN(std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(std::unique_ptr<RecordReader> records, OpenRecords(*source, mapping));
  Surveyor surveyor(mapping, *records, check, hooks);
  RowPipeline<SurveyedRow> pipeline;
  uint64_t cut = 0;
  pipeline.wants = [&](uint64_t place) {
    cut = place + 1;
    return true;
  };
  pipeline.prepare = std::bind_front(&Surveyor::Prepare, &surveyor);
  pipeline.take = [&](std::span<SurveyedRow> rows) -> absl::Status {
    RETURN_IF_ERROR(hooks.expect(rows));
    for (SurveyedRow& row : rows) {
      if (&row != &rows.back()) records->Expect((&row)[1]);
      RETURN_IF_ERROR(surveyor.Take(row));
    }
    const double share = std::min(source->share_read(), 1.0);
    return hooks.between(surveyor.rows(),
                         share > 0 ? static_cast<uint64_t>(static_cast<double>(cut) / share) : 0);
  };
  RETURN_IF_ERROR(pipeline.Run(*records));
  ASSIGN_OR_RETURN(Survey survey, surveyor.Finish());
  survey.digest = source->Finish();
  survey.trail = source->TakeTrail();
  return survey;
}

void HoldRowsWithUnreadStatus(Survey& survey) {
  for (const ColumnChange& change : std::exchange(survey.column_changes, {})) {
    if (!survey.questions.contains(change.column)) continue;
    for (const auto& [place, line] : change.new_rows) {
      if (!survey.unanswered.emplace(place, line).second) continue;
      Refused refused{line, change.column, "status_unanswered",
                      "This text may be a status, so the row waits. Propose the mapping again, or dismiss "
                      "the question in `symbolon records waiting`."};
      survey.bad_rows.push_back({line, refused.Text()});
      if (CountInSum(refused, survey.sums)) survey.refusals.push_back(std::move(refused));
    }
  }
  survey.good -= std::min<uint64_t>(survey.good, survey.unanswered.size());
  survey.bad += survey.unreadable ? 0 : survey.unanswered.size();
  std::ranges::sort(survey.bad_rows, {}, &BadRow::line);
}

absl::Status WriteBadRows(const std::string& file, const Mapping& mapping, const Survey& survey,
                          const std::string& out) {
  ASSIGN_OR_RETURN(const std::unique_ptr<FileSource> source, FileSource::Open(file));
  ASSIGN_OR_RETURN(const std::unique_ptr<Table> table, OpenTableFor(mapping, source->AsTable()));
  std::vector<std::string> names = table->header().fields;
  names.resize(std::max(names.size(), survey.columns.size()));
  // The reasons of an earlier round are out of date.
  const bool has_reasons = !names.empty() && names.front().starts_with(kReasonsSign);
  std::string text(kByteOrderMark);
  const auto add = [&](const std::string& reasons, std::vector<std::string> cells) {
    if (table->is_workbook()) cells.resize(names.size());  // notes beside the table
    if (has_reasons && !cells.empty()) cells.erase(cells.begin());
    cells.insert(cells.begin(), reasons);
    text += SpreadsheetLine(cells, table->delimiter());
  };
  add(kReasonsHeading, names);
  TableRow row;
  for (const BadRow& bad : survey.bad_rows) {
    while (row.line < bad.line) {
      ASSIGN_OR_RETURN(const bool more, table->Next(row));
      if (!more) return absl::FailedPreconditionError("the file changed while it was being read; run again");
    }
    // A CSV file has no struck or hidden rows, so its reader takes that doubt from the reasons.
    const std::string doubt = row.doubt ? std::string(identity::ReasonSentence(*row.doubt)) + " " : "";
    add(bad.reasons.contains(doubt) ? bad.reasons : doubt + bad.reasons, row.fields);
  }
  return files::WriteFileAtomically(out, text, 0600);
}

std::string BadRowsFile(const PublishOptions& options) {
  const Path file(options.file);
  const bool is_workbook = absl::EqualsIgnoreCase(file.extension().string(), ".xlsx");
  const Path folder = options.out.empty() ? file.parent_path() : Path(options.out);
  return (folder / ("refused-" + file.filename().string() + (is_workbook ? ".csv" : ""))).string();
}

absl::Status RefuseWaitingRows(const PublishOptions& options, const Mapping& mapping,
                               const std::vector<uint64_t>& lines, Survey& survey, PublishSummary& summary) {
  if (lines.empty()) return absl::OkStatus();
  const std::string why(RowSentence(kNeedsDecision));
  summary.sums.push_back({"", kNeedsDecision, why, lines.size(), LinesText(lines).substr(sizeof "lines")});
  for (size_t i = 0; i < lines.size(); ++i) {
    const Refused refused{lines[i], "", kNeedsDecision, why};
    survey.bad_rows.push_back({refused.line, refused.Text()});
    if (i < kMaxShown) summary.refusals.push_back(refused);
  }
  summary.refused += lines.size();
  summary.rows -= lines.size();
  if (!options.skip_bad) return absl::OkStatus();
  std::ranges::sort(survey.bad_rows, {}, &BadRow::line);
  summary.refused_file = BadRowsFile(options);
  return WriteBadRows(options.file, mapping, survey, summary.refused_file);
}

}  // namespace symbolon::office
