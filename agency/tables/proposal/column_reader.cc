#include "tables/proposal/column_reader.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "tables/proposal/encoding_question.h"
#include "tables/table_warnings.h"
#include "tables/text/damaged_letters.h"

namespace symbolon::office {

absl::Status DemandAnswers(const std::vector<Question>& questions) {
  if (const Question* const encoding = UnansweredEncoding(questions)) return EncodingNeeded(*encoding);
  std::string options;
  for (const Question& question : questions) {
    std::vector<std::string> choices;
    std::ranges::transform(question.choices, std::back_inserter(choices), &Question::Choice::answer);
    options += fmt::format(" --answer '{}={}'", question.id, fmt::join(choices, "|"));
  }
  if (options.empty()) return absl::OkStatus();
  return absl::InvalidArgumentError("the table does not show how to read it: add" + options);
}

absl::StatusOr<ColumnReader> ColumnReader::Open(const TableFile& file, const Answers& answers,
                                                const HeaderScore& score) {
  ColumnReader reader;
  ASSIGN_OR_RETURN(reader.sample_, ReadTableSample(file, answers, score));
  if (UnansweredEncoding(reader.sample_.questions) != nullptr) return reader;
  ASSIGN_OR_RETURN(reader.table_, Table::Open(file, reader.sample_.settings, score));
  for (const std::string& sheet : reader.table_->filled_sheets()) {
    if (sheet != reader.table_->sheet() && !answers.contains("sheet"))
      reader.Warn(fmt::format("the sheet \"{0}\" was not read: --answer 'sheet={0}' chooses it", sheet));
  }
  for (const uint64_t line : reader.table_->describing_lines())
    reader.Warn(fmt::format("line {} only describes the columns, and was left out (describing_row)", line));
  return reader;
}

void ColumnReader::Use(size_t column, CellContent content) {
  used_[column] = content;
  const SampleColumn& seen = sample_.columns[column];
  const auto is_rounded = [](const auto& value) { return MayBeRounded(value.first); };
  if (content == CellContent::kNumber &&
      std::ranges::count_if(seen.values, is_rounded) * 2 > std::ssize(seen.values))
    WarnOf(sample_.header_line, seen.name, identity::RejectCode::kDigitsLost);
}

void ColumnReader::Warn(std::string sentence) {
  constexpr size_t kMostSentences = 20;
  if (warnings_.size() < kMostSentences) warnings_.push_back(std::move(sentence));
}

// The sentences of these reasons speak of publishing.
void ColumnReader::WarnOf(uint64_t line, const std::string& place, identity::RejectCode reason) {
  Warn(fmt::format("line {}: check {}, which was read as it stands ({})", line, place,
                   identity::ReasonName(reason)));
}

void ColumnReader::CheckCell(size_t column, CheckedRow& row) {
  const std::string &text = row.fields[column], &name = sample_.columns[column].name;
  auto spoilt = WhySpoilt(text, row.kind(column), used_[column]);
  // These tables have no free text, so this is #N/A in yet another language.
  if (text.starts_with('#') && std::ranges::none_of(text, absl::ascii_isdigit))
    spoilt = identity::RejectCode::kSpreadsheetError;
  if (spoilt) {
    row.fault =
        fmt::format("{}: {} ({})", name, identity::ReasonSentence(*spoilt), identity::ReasonName(*spoilt));
  } else if (used_[column] == CellContent::kNumber && text.ends_with("00") &&
             WhySpoilt(text.substr(0, text.size() - 1), CellKind::kText, CellContent::kNumber)) {
    // 701.00 may also be an entry of the year 2000.
    WarnOf(row.line, name, identity::RejectCode::kChangedNumber);
  } else if (used_[column] == CellContent::kText && std::ranges::count(row.in_legacy_font, column) > 0) {
    WarnOf(row.line, name, identity::RejectCode::kLegacyFont);
  } else if (IsDittoMark(text, /*among_names=*/false)) {
    WarnOf(row.line, name, identity::RejectCode::kDittoMark);
  } else if (used_[column] == CellContent::kText && HasDamagedLetters(text)) {
    WarnOf(row.line, name, identity::RejectCode::kDamagedLetters);
  }
}

// The sample will not do, because it leaves out rows that do not look like a register's.
void ColumnReader::CountUnused(size_t column, const std::string& text) {
  constexpr size_t kMostCounted = 300;
  SampleColumn& counted = unused_[column];
  counted.name = sample_.columns[column].name;
  if (counted.name.empty()) counted.name = fmt::format("column {}", column + 1);
  ++counted.filled;
  if (counted.values.size() == kMostCounted) return;
  const std::string kept = text.size() > identity::kMaxTextBytes ? "…" : text;
  auto same = std::ranges::find(counted.values, kept, &std::pair<std::string, size_t>::first);
  if (same == counted.values.end()) same = counted.values.emplace(same, kept, 0);
  ++same->second;
}

absl::StatusOr<bool> ColumnReader::Next(CheckedRow& row) {
  if (table_ == nullptr) return DemandAnswers(sample_.questions);
  ASSIGN_OR_RETURN(const bool more, table_->Next(row));
  if (!more) {
    for (const MergedCells& range : table_->merged()) {
      if (range.first_line > sample_.header_line && used_.contains(range.first_column))
        WarnOf(range.last_line, sample_.columns[range.first_column].name, identity::RejectCode::kMergedCells);
    }
    for (const uint64_t line : marked_.Lines()) WarnOf(line, "the row", identity::RejectCode::kMarkedRow);
    return false;
  }
  if (row.problem == identity::RejectCode::kWrongColumnCount && row.fields.size() < sample_.columns.size())
    row.doubt = std::exchange(row.problem, std::nullopt);
  row.fault = row.problem ? identity::ReasonSentence(*row.problem) : "";
  if (row.encoding_fault) return EncodingRefused(row, table_->encoding());
  if (row.problem && identity::IsOfWholeFile(*row.problem))
    return absl::InvalidArgumentError(fmt::format("line {}: {}", row.line, row.fault));
  if (row.doubt) WarnOf(row.line, "the row", *row.doubt);
  if (!row.problem) marked_.Count(row);
  row.fields.resize(sample_.columns.size());
  for (size_t i = 0; i < row.fields.size() && !row.problem; ++i) {
    absl::StripAsciiWhitespace(&row.fields[i]);
    if (row.fields[i] == "\\N") row.fields[i].clear();
    if (used_.contains(i) && row.fault.empty()) CheckCell(i, row);
    if (!used_.contains(i) && !row.fields[i].empty()) CountUnused(i, row.fields[i]);
  }
  return true;
}

TableAccount ColumnReader::Account() const {
  TableAccount account{.warnings = warnings_};
  for (const auto& [position, column] : unused_) account.unused.push_back(column.name);
  return account;
}

}  // namespace symbolon::office
