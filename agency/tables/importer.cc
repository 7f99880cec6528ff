#include "tables/importer.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <sodium.h>

#include "base/secret.h"
#include "base/status_macros.h"
#include "identity/canonical/number.h"
#include "identity/same_person.h"
#include "identity/travel_documents.h"
#include "tables/record_rules.h"
#include "tables/shifted_row.h"
#include "tables/short_row.h"
#include "tables/table/column_names.h"
#include "tables/text/sum_row.h"

namespace symbolon::office {
namespace {

// The name itself counts more than one in another letter case.
// `keys` has the ColumnKey of each name.
std::vector<size_t> PositionsOf(const std::string& column, const std::vector<std::string>& names,
                                const std::vector<std::string>& keys) {
  std::vector<size_t> exact, alike;
  const std::string key = ColumnKey(column);
  for (size_t i = 0; i < names.size(); ++i) {
    if (names[i] == column) exact.push_back(i);
  }
  for (size_t i = 0; i < names.size() && exact.empty(); ++i) {
    if (!names[i].empty() && keys[i] == key) alike.push_back(i);
  }
  if (!exact.empty() || !alike.empty()) return exact.empty() ? alike : exact;
  if (!column.ends_with(')') && NumberOfUnnamed(column) == 0) return {};
  const std::vector<std::string> distinct = DistinctNames(names);
  const auto found = std::ranges::find(distinct, key, ColumnKey);
  return found == distinct.end() ? std::vector<size_t>()
                                 : std::vector<size_t>{static_cast<size_t>(found - distinct.begin())};
}

std::vector<std::string> ColumnKeysOf(std::vector<std::string> names) {
  for (std::string& name : names) name = ColumnKey(name);
  return names;
}

// A file of refused rows has only words for what a workbook showed by its formatting. A column before them names a cell's text.
void AddMarksOfWorkbook(const std::string& reasons, std::vector<Refusal>& warnings) {
  using enum identity::RejectCode;
  for (const identity::RejectCode mark : {kStruckRow, kHiddenRow, kMarkedRow}) {
    const size_t at = reasons.find(identity::ReasonSentence(mark));
    if (at != std::string::npos && !reasons.substr(0, at).ends_with(": ")) warnings.push_back({0, "", mark});
  }
}

bool ExpectsYearFirst(const FieldMapping& field) {
  return HoldsDate(*field.slot) && field.date_format.order() == "YMD";
}

}  // namespace

absl::StatusOr<std::unique_ptr<Table>> OpenTableFor(const Mapping& mapping, const TableFile& file) {
  const std::vector<std::string> needed = mapping.Columns();
  TableSettings settings = mapping.table;
  for (const std::string& column : needed)
    settings.columns = std::max(settings.columns, NumberOfUnnamed(column));
  return Table::Open(file, settings, [&](std::vector<std::string> names) -> size_t {
    names.resize(std::max(names.size(), settings.columns));
    const std::vector<std::string> keys = ColumnKeysOf(names);
    size_t found = 0, named = 0;
    for (const std::string& column : needed) {
      const std::vector<size_t> positions = PositionsOf(column, names, keys);
      found += !positions.empty();
      named += !positions.empty() && !names[positions[0]].empty();
    }
    return named > 0 ? found : 0;
  });
}

absl::StatusOr<std::unique_ptr<RecordReader>> RecordReader::Create(Mapping mapping, ImportOptions options,
                                                                   TableFile file) {
  if (!mapping.ef_sod.empty() && !options.read_chip)
    return absl::UnimplementedError("the security objects of chips cannot be read here");
  return std::unique_ptr<RecordReader>(
      new RecordReader(std::move(mapping), std::move(options), std::move(file)));
}

RecordReader::RecordReader(Mapping mapping, ImportOptions options, TableFile file)
    : mapping_(std::move(mapping)),
      options_(std::move(options)),
      file_(std::move(file)),
      keys_(options_.overflow) {
  for (const FieldMapping& field : mapping_.fields) {
    if (ColumnCheck::IsFor(field)) checks_.emplace_back(field);
  }
}

RowInWork::~RowInWork() {
  for (std::string& cell : cells.fields) sodium_memzero(cell.data(), cell.size());
}

absl::StatusOr<bool> RecordReader::Next(ImportedRow& row) {
  row = ImportedRow();
  ASSIGN_OR_RETURN(const bool more, Cut(next_));
  if (!more) return false;
  Convert(next_);
  if (!options_.is_checked) RETURN_IF_ERROR(FindRepeated(next_));
  row = std::move(static_cast<ImportedRow&>(next_));
  return true;
}

absl::StatusOr<bool> RecordReader::Cut(RowInWork& row) {
  if (ended_) return false;
  row.place = rows_++;
  row.emptied.clear();
  if (table_ == nullptr) {
    RETURN_IF_ERROR(ReadHeader(row));
    ended_ = !row.ok();
    if (ended_) return true;
    for (const ColumnCheck& check : checks_)
      checked_positions_.push_back(positions_.at(check.field().columns.front()));
    if (!options_.is_checked) warnings_.emplace(mapping_, table_->header().fields, positions_);
    BeginConversion();
  }
  ASSIGN_OR_RETURN(const bool more, table_->Next(row.cells));
  ended_ = !more;
  if (ended_) return false;
  if (!row.cells.problem) {
    for (size_t i = 0; i < checks_.size(); ++i)
      checks_[i].Count(row.cells.fields[checked_positions_[i]], row.cells.line);
    if (warnings_) warnings_->Count(row.cells);
    RETURN_IF_ERROR(FollowDateOrder());
  }
  row.mapper_ = &mappers_.back();
  return true;
}

void RecordReader::BeginConversion() {
  mappers_.emplace_back(mappings_.emplace_back(mapping_), positions_, options_.current_year,
                        options_.read_chip);
}

void RecordReader::Convert(RowInWork& row) const {
  if (row.mapper_ == nullptr) return;
  row.incomplete.reset();
  row.record.reset();
  row.key.clear();
  row.written.clear();
  row.status.reset();
  row.refusals.clear();
  row.warnings.clear();
  row.has_only_status = mapping_.only_statuses;
  row.is_short = row.is_only_repeated = false;
  if (row.emptied.empty()) {
    ReadRow(row.cells, row);
  } else {
    RowInWork copy;  // It wipes its cells.
    copy.cells = row.cells;
    for (const size_t position : row.emptied) copy.cells.fields[position].clear();
    ReadRow(copy.cells, row);
  }
  NoticeSum(row);
}

void RecordReader::NoticeSum(RowInWork& row) const {
  constexpr size_t kFewColumns = 4;  // Two cells may be a whole row of so narrow a list.
  const TableRow& header = table_->header();
  const bool is_sum =
      !row.ok() &&
      (IsSumRow(row.cells.fields, header.fields.size()) ||
       (header.fields.size() > kFewColumns && IsLabelledCount(row.cells.fields, row.line - header.line - 1)));
  if (is_sum && !identity::IsOfWholeFile(row.refusals.front().reason))
    row.refusals = {{row.line, "", identity::RejectCode::kSumRow}};
}

absl::Status RecordReader::ReadHeader(ImportedRow& row) {
  ASSIGN_OR_RETURN(table_, OpenTableFor(mapping_, file_));
  const TableRow& header = table_->header();
  row.line = header.line;
  if (header.problem) {
    row.refusals.push_back({row.line, "", *header.problem});
    return absl::OkStatus();
  }
  FindColumns(row);
  const bool is_named = ColumnKey(table_->sheet()) == ColumnKey(mapping_.table.sheet);
  if (!is_named &&
      std::ranges::count(table_->sheets(), mapping_.Columns().size(), &Table::SheetFit::score) > 1)
    row.refusals.push_back({row.line, "", identity::RejectCode::kSeveralSheets});
  return absl::OkStatus();
}

void RecordReader::FindColumns(ImportedRow& row) {
  const std::vector<std::string> keys = ColumnKeysOf(table_->header().fields);
  for (const std::string& column : mapping_.Columns()) {
    const std::vector<size_t> found = PositionsOf(column, table_->header().fields, keys);
    if (!found.empty()) positions_[column] = found.front();
    if (found.size() != 1) {
      row.refusals.push_back(
          {row.line, column,
           found.empty() ? identity::RejectCode::kMissingColumn : identity::RejectCode::kDuplicateColumn});
    }
  }
}

// A workbook's dates have the year first. Saved as CSV, they have the order of the clerk's computer. The first such date
// need not show it, so the whole file is asked, once.
absl::Status RecordReader::FollowDateOrder() {
  const auto year_last = [](const ColumnCheck& check) {
    const uint64_t dates = check.dates(WrittenOrder::kDayFirst) + check.dates(WrittenOrder::kMonthFirst) +
                           check.dates(WrittenOrder::kEither) + check.dates(WrittenOrder::kAlike);
    return dates > 0 && ExpectsYearFirst(check.field());
  };
  if (order_was_sought_ || file_.size == 0 || std::ranges::none_of(checks_, year_last))
    return absl::OkStatus();
  order_was_sought_ = true;
  std::vector<ColumnCheck> whole;
  for (const ColumnCheck& check : checks_) {
    if (ExpectsYearFirst(check.field())) whole.emplace_back(check.field());
  }
  ASSIGN_OR_RETURN(const std::unique_ptr<Table> again, OpenTableFor(mapping_, file_));
  for (TableRow row;;) {
    ASSIGN_OR_RETURN(const bool more, again->Next(row));
    if (!more) break;
    for (ColumnCheck& check : whole) {
      const size_t position = positions_.at(check.field().columns.front());
      if (!row.problem && position < row.fields.size()) check.Count(row.fields[position], row.line);
    }
  }
  // A few such dates among others were typed in, by anybody.
  std::erase_if(whole, [&](const ColumnCheck& check) {
    return !year_last(check) ||
           check.dates(WrittenOrder::kYearFirst) + check.dates(WrittenOrder::kYearFirstEither) > 0;
  });
  const auto any = [&](WrittenOrder order) {
    return std::ranges::any_of(whole, [&](const ColumnCheck& check) { return check.dates(order) > 0; });
  };
  if (any(WrittenOrder::kDayFirst) == any(WrittenOrder::kMonthFirst)) return absl::OkStatus();
  for (const ColumnCheck& check : whole) {
    mapping_.fields[&check.field() - mapping_.fields.data()].date_format =
        identity::DateFormat::Parse(any(WrittenOrder::kDayFirst) ? "DD/MM/YYYY" : "MM/DD/YYYY")
            .value_or(identity::DateFormat());
  }
  BeginConversion();
  return absl::OkStatus();
}

std::vector<Refusal> RecordReader::MisreadColumns() const {
  std::vector<Refusal> doubts;
  for (const ColumnCheck& check : checks_) {
    if (const auto doubt = check.doubt())
      doubts.push_back({doubt->line, check.field().ReportedColumn(), doubt->reason});
  }
  // Only the first of these rows would get the status.
  for (const MergedCells& range : table_ ? table_->merged() : std::span<const MergedCells>()) {
    for (const StatusMapping& status : mapping_.statuses) {
      const auto at = positions_.find(status.column);
      if (at != positions_.end() && at->second >= range.first_column && at->second <= range.last_column &&
          doubts.empty() && range.first_line > table_->header().line && range.last_line > range.first_line)
        doubts.push_back({range.first_line, status.column, identity::RejectCode::kMergedCells});
    }
  }
  return doubts;
}

absl::StatusOr<std::vector<Refusal>> RecordReader::Warnings() {
  if (!warnings_) return std::vector<Refusal>();
  ASSIGN_OR_RETURN(const std::vector<ColumnGroup> groups, table_->Groups());
  std::vector<Refusal> warnings = warnings_->OfTable(*table_, groups);
  for (const FieldMapping& field : mapping_.fields) {
    if (field.is_guessed_by_cells)
      warnings.push_back({table_->header().line, field.ReportedColumn(), identity::RejectCode::kGuessedDate});
  }
  for (const ColumnCheck& check : checks_) {
    if (check.HasTwoCodesForOneSex())
      warnings.push_back(
          {table_->header().line, check.field().ReportedColumn(), identity::RejectCode::kOtherSexCodes});
    if (std::ranges::any_of(checks_,
                            [&](const ColumnCheck& other) { return check.SeemsConvertedBeside(other); }))
      warnings.push_back({table_->header().line, check.field().ReportedColumn(),
                          identity::RejectCode::kDatesPartlyConverted});
  }
  return warnings;
}

void RecordReader::ReadStatus(RowInWork& row) const {
  for (const StatusMapping& column : mapping_.statuses) {
    const identity::Canonical<Bytes> text =
        identity::CanonicalText(row.cells.fields[positions_.at(column.column)]);
    const std::optional<RowStatus> status = text.ok() ? column.Find(*text) : std::nullopt;
    if (!status) row.refusals.push_back({row.line, column.column, identity::RejectCode::kUnknownValue});
    row.status = std::max(row.status, status);
  }
}

void RecordReader::ReadRow(const TableRow& cells, RowInWork& row) const {
  row.line = cells.line;
  if (cells.problem) {
    const identity::RejectCode problem = *cells.problem;
    const bool of_cell =
        problem == identity::RejectCode::kBadQuoting || problem == identity::RejectCode::kBadCharacter ||
        problem == identity::RejectCode::kFieldTooLong || problem == identity::RejectCode::kRowTooLong;
    row.refusals.push_back({row.line, of_cell ? ColumnName(cells.problem_field) : "", problem});
    return;
  }
  identity::Record& record = row.record.emplace(*mapping_.type);
  ReadStatus(row);
  if (options_.is_checked) {
    row.written = row.mapper_->MapChecked(cells.fields, record, row.key, cells.kinds, &row.reading);
    return;
  }
  row.written =
      row.mapper_->Map(cells.fields, record, row.key, row.refusals, row.warnings, cells.kinds, &row.reading);
  row.is_short = mapping_.only_statuses && ExcuseMissingValues(mapping_, record, row.refusals);
  row.refusals_of_cells_ = row.refusals.size();
  RefuseFutureDates(mapping_, options_.today, record, row);
  warnings_->OfRow(cells, row.warnings);
  if (table_->header().fields.front().starts_with(kReasonsSign))
    AddMarksOfWorkbook(cells.fields.front(), row.warnings);
  NameDoubtedSlots(mapping_, row.warnings);
  TakeFingerprints(record, row);
  TakePersonalNumbers(record, row);
  for (Refusal& refusal : row.refusals) refusal.line = row.line;
  for (Refusal& warning : row.warnings) warning.line = row.line;
  if (!row.ok())
    row.incomplete = std::make_shared<identity::Record>(*std::exchange(row.record, std::nullopt));
}

std::optional<RowStatus> RecordReader::StatusIn(const std::vector<std::string>& cells) const {
  std::optional<RowStatus> status;
  for (const StatusMapping& column : mapping_.statuses) {
    const identity::Canonical<Bytes> text = identity::CanonicalText(cells[positions_.at(column.column)]);
    if (text.ok()) status = std::max(status, column.Find(*text));
  }
  return status;
}

std::optional<RowStatus> RecordReader::StatusInAnyCell(const std::vector<std::string>& cells) const {
  std::optional<RowStatus> status;
  for (const std::string& cell : cells) {
    const identity::Canonical<Bytes> text = identity::CanonicalText(cell);
    for (const StatusMapping& column : mapping_.statuses) {
      // The mapping's entry for all other texts would fit any name.
      if (text.ok() && !text->empty() && column.Find(*text) != column.Find(cell + " and more"))
        status = std::max(status, column.Find(*text));
    }
  }
  return status;
}

ImportedRow RecordReader::ReadCells(const RowInWork& row, const std::vector<std::string>& cells) const {
  ImportedRow read;
  read.record.emplace(*mapping_.type);
  row.mapper_->Map(cells, *read.record, read.key, read.refusals, read.warnings, row.cells.kinds);
  return read;
}

// Any alignment may have the right number. But a text that counts only in its own column, such as a date of cancellation,
// is taken from those with the fewest mistakes.
std::vector<ImportedRow> RecordReader::ReadShifted(const RowInWork& row) const {
  std::set<size_t> columns;
  for (const auto& [name, position] : positions_) columns.insert(position);
  const size_t width = std::max(table_->header().fields.size(), *columns.rbegin() + 1);
  const auto alignments = AlignmentsOf(row.cells.fields, width, columns, table_->delimiter());
  std::optional<RowStatus> status = StatusInAnyCell(row.cells.fields);
  const auto may_end = [&](const auto& cells) {
    return std::max(status, StatusIn(cells)) > RowStatus::kValid;
  };
  if (std::ranges::none_of(alignments, may_end)) return {};
  std::vector<ImportedRow> readings;
  for (const std::vector<std::string>& cells : alignments)
    readings.emplace_back(ReadCells(row, cells)).status = StatusIn(cells);
  const auto mistakes = [](const ImportedRow& one) { return one.refusals.size() + (one.status ? 0 : 1); };
  std::ranges::stable_sort(readings, {}, mistakes);
  for (const ImportedRow& one : readings) {
    const bool is_best = mistakes(one) == mistakes(readings.front());
    // A guess that the row is a draft must not hide its suspension.
    if (is_best && one.status != RowStatus::kLeaveOut) status = std::max(status, one.status);
  }
  std::set<Bytes> numbers;
  std::erase_if(readings, [&](const ImportedRow& one) { return !numbers.insert(one.key).second; });
  for (ImportedRow& one : readings) {
    one.status = status;
    one.is_shifted = true;
  }
  return readings;
}

std::vector<ImportedRow> RecordReader::Salvage(const RowInWork& row) const {
  const TableRow& cells = row.cells;
  if (row.mapper_ == nullptr || mapping_.statuses.empty() ||
      (cells.problem && identity::IsOfWholeFile(*cells.problem)))
    return {};
  std::vector<ImportedRow> readings;
  if (cells.problem && (cells.fields.size() != table_->header().fields.size() ||
                        cells.problem == identity::RejectCode::kWrongColumnCount)) {
    readings = ReadShifted(row);
  } else {
    std::optional<RowStatus> status = row.status;
    for (const StatusMapping& column : mapping_.statuses) {
      const size_t at = positions_.at(column.column);
      if (!cells.problem || at == cells.problem_field) continue;
      const identity::Canonical<Bytes> text = identity::CanonicalText(cells.fields[at]);
      if (text.ok()) status = std::max(status, column.Find(*text));
    }
    if (status) readings.emplace_back(ReadCells(row, cells.fields)).status = status;
  }
  std::erase_if(readings, [](const ImportedRow& one) {
    return one.key.empty() || !one.status || one.status == RowStatus::kLeaveOut;
  });
  for (ImportedRow& one : readings) {
    one.line = row.line;
    one.has_only_status = mapping_.only_statuses;
    one.refusals = row.refusals;
    one.warnings = row.warnings;
  }
  return readings;
}

// 0012 and 12 are one number that a spreadsheet has changed, unless they belong to two people.
void RecordReader::TakeFingerprints(const identity::Record& record, RowInWork& row) const {
  row.of_person_.reset();
  if (row.key.empty()) return;  // refused already
  const Bytes series = identity::SeriesOf(record);
  Bytes person = identity::WithoutZerosInFront(row.key) + series;
  const WipeOnExit wipe(person);
  for (const identity::Slot& slot : mapping_.type->slots.first(mapping_.type->key_slot)) {
    const bool tells = slot.type == identity::ValueType::kLatinName ||
                       slot.type == identity::ValueType::kName ||
                       slot.type == identity::ValueType::kBirthDate;
    const std::optional<Bytes>& value = record.values[slot.number];
    if (tells) (person += '\n') += value ? ByteView(*value) : ByteView();
  }
  row.of_key_ = FingerprintOf(options_.fingerprint_key, row.key + series);
  row.of_key_and_names_ = FingerprintOf(options_.fingerprint_key, person);
  if (!row.ok()) return;
  Bytes mark = identity::PersonMark(record);
  const WipeOnExit wipe_mark(mark);
  if (mark.empty()) return;
  row.of_person_ = FingerprintOf(options_.fingerprint_key, mark);
  row.of_person_->first ^= 1;  // no key is the same
}

void RecordReader::TakePersonalNumbers(const identity::Record& record, RowInWork& row) const {
  constexpr std::string_view kEnding = "personal_number";
  row.personal_numbers_.clear();
  for (const FieldMapping& field : mapping_.fields) {
    const std::string_view name = field.slot->name;
    if (field.slot->type != identity::ValueType::kNumber || !name.ends_with(kEnding) ||
        !record.values[field.slot->number])
      continue;
    Bytes text = "#" + *record.values[field.slot->number];
    const WipeOnExit wipe(text);
    auto& number = row.personal_numbers_.emplace_back();
    number = {&field, FingerprintOf(options_.fingerprint_key, text), {}};
    if (name == kEnding && (record.type->name == "birth" || record.type->name == "death")) continue;
    // Family names change. An adoption or a change of sex also changes the given name, but not the birthday.
    const std::string whose(name.substr(0, name.size() - kEnding.size()));
    for (const char* const part :
         {"birth_date", "given_name_latin", "given_name", "family_name_latin", "family_name"}) {
      const identity::Slot* const slot = identity::FindSlot(*record.type, whose + part);
      // Only the holder's date is sure to be complete in all rows.
      if (slot == nullptr || !record.values[slot->number] || (HoldsDate(*slot) && !whose.empty())) continue;
      text += *record.values[slot->number];
      break;
    }
    number.with_names = FingerprintOf(options_.fingerprint_key, text += '#');
  }
}

absl::Status RecordReader::FindSharedNumbers(RowInWork& row) {
  for (const RowInWork::PersonalNumber& number : row.personal_numbers_) {
    ASSIGN_OR_RETURN(const uint64_t first, keys_.Insert(number.alone, row.line));
    ASSIGN_OR_RETURN(const uint64_t first_of_person,
                     number.with_names ? keys_.Insert(*number.with_names, row.line) : row.line);
    // A person who is registered twice has the warning `same_person`, and no doubt about the number.
    const Refusal twice{row.line, "", identity::RejectCode::kSamePerson, first};
    if (first != first_of_person && std::ranges::count(row.warnings, twice) == 0)
      row.warnings.push_back(
          {row.line, number.field->ReportedColumn(), identity::RejectCode::kSharedNumber, first});
  }
  NameDoubtedSlots(mapping_, row.warnings);
  return absl::OkStatus();
}

void RecordReader::Expect(const RowInWork& row) const {
  keys_.Expect(row.of_key_);
  keys_.Expect(row.of_key_and_names_);
  if (row.of_person_) keys_.Expect(*row.of_person_);
  for (const RowInWork::PersonalNumber& number : row.personal_numbers_) keys_.Expect(number.alone);
}

absl::Status RecordReader::FindRepeated(RowInWork& row) {
  if (row.key.empty() || row.status == RowStatus::kLeaveOut) return absl::OkStatus();
  ASSIGN_OR_RETURN(const uint64_t same_key, keys_.Insert(row.of_key_, row.line));
  ASSIGN_OR_RETURN(const uint64_t same_names, keys_.Insert(row.of_key_and_names_, row.line));
  if (const uint64_t earlier = std::min(same_key, same_names); earlier != row.line) {
    const FieldMapping* const field = mapping_.Find(mapping_.type->slots[mapping_.type->key_slot]);
    const size_t at = std::min(row.refusals_of_cells_, row.refusals.size());
    row.is_only_repeated = mapping_.only_statuses && row.ok();
    row.refusals.insert(row.refusals.begin() + static_cast<ptrdiff_t>(at),
                        {row.line, field->ReportedColumn(), identity::RejectCode::kDuplicateKey, earlier});
    if (row.ok()) return absl::OkStatus();
    row.record.reset();
    NoticeSum(row);
  } else if (row.of_person_) {
    ASSIGN_OR_RETURN(const uint64_t same_person, keys_.Insert(*row.of_person_, row.line));
    if (same_person != row.line)
      row.warnings.push_back({row.line, "", identity::RejectCode::kSamePerson, same_person});
  }
  // A register keeps its cancelled entries beside those that have replaced them.
  return row.ok() && row.status != RowStatus::kRevoked ? FindSharedNumbers(row) : absl::OkStatus();
}

void RefuseFutureDates(const Mapping& mapping, const std::string& today, const identity::Record& record,
                       ImportedRow& row) {
  for (const identity::Slot* const slot : FutureDates(record, today)) {
    const FieldMapping* const field = mapping.Find(*slot);
    row.refusals.push_back({row.line, field != nullptr ? field->ReportedColumn() : std::string(slot->name),
                            identity::RejectCode::kInFuture});
  }
}

std::string RecordReader::TextOf(const TableRow& cells, const FieldMapping* field) const {
  constexpr size_t kMostShown = 200;
  std::string text;
  for (const std::string& column : field != nullptr ? field->columns : std::vector<std::string>()) {
    const auto at = positions_.find(column);
    if (at == positions_.end() || at->second >= cells.fields.size()) continue;
    const std::string cell(absl::StripAsciiWhitespace(cells.fields[at->second]));
    if (!text.empty() && !cell.empty()) text += field->join;
    text += cell;
  }
  if (text.size() <= kMostShown) return text;
  size_t end = kMostShown;
  while ((text[end] & 0xC0) == 0x80) --end;  // a character has several bytes
  return text.substr(0, end) + "…";
}

RowAsItStands RecordReader::AsItStands(const RowInWork& read, std::string_view column) const {
  const auto& slots = mapping_.type->slots;
  const auto text_of = [&](size_t slot) { return TextOf(read.cells, mapping_.Find(slots[slot])); };
  RowAsItStands row{text_of(mapping_.type->key_slot), {}};
  for (const identity::Slot& family : slots) {
    if (family.presence != identity::Presence::kRequiredOneName) continue;
    // catalogue/schema.h: the given name follows, and then both in Latin letters.
    for (const size_t at : {family.number + 0u, family.number + 2u}) {
      const std::string family_name = text_of(at), given_name = text_of(at + 1);
      if (family_name.empty() && given_name.empty()) continue;
      row.whose += row.whose.empty() ? "" : ", ";
      row.whose += given_name + (given_name.empty() || family_name.empty() ? "" : " ") + family_name;
      break;
    }
  }
  for (const FieldMapping& field : mapping_.fields) {
    if (field.ReportedColumn() == column) row.value = TextOf(read.cells, &field);
  }
  if (const auto at = positions_.find(std::string(column)); row.value.empty() && at != positions_.end()) {
    FieldMapping alone;
    alone.columns = {at->first};
    row.value = TextOf(read.cells, &alone);
  }
  return row;
}

std::string RecordReader::ColumnName(size_t position) const {
  const std::vector<std::string>& names = table_->header().fields;
  if (position < names.size() && !names[position].empty()) return names[position];
  return fmt::format("column {}", position + 1);
}

}  // namespace symbolon::office
