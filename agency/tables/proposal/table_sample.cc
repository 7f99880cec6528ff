#include "tables/proposal/table_sample.h"

#include <absl/container/flat_hash_map.h>
#include <absl/container/flat_hash_set.h>
#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "tables/proposal/encoding_question.h"
#include "tables/text/cell_guess.h"
#include "tables/text/column_meaning.h"
#include "tables/text/sum_row.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

constexpr size_t kMaxSampleRows = 10'000;
constexpr size_t kMaxSampleBytes =
    size_t{32} << 20;                // for the rows from everywhere, and again for those with a rare text
constexpr size_t kRowsInARun = 100;  // repeated numbers stand near each other
constexpr size_t kFewTexts = 300;
constexpr size_t kMostBeside = 16;  // columns of a workbook to the right of its header

std::string CleanCell(const std::string& cell) {
  const identity::Canonical<Bytes> text = identity::CanonicalText(cell);
  return text.ok() ? *text : "";
}

bool HasNoLetter(const std::string& text) {
  const identity::Canonical<std::u32string> points = identity::DecodeUtf8(text);
  return !points.ok() || std::none_of(points->begin(), points->end(), identity::IsLetter);
}

size_t CountFilled(const std::vector<std::string>& cells) {
  return cells.size() - static_cast<size_t>(std::ranges::count(cells, ""));
}

bool HasLettersAndDigits(const std::vector<std::string>& cells) {
  const auto has_digit = [](const std::string& cell) {
    return std::ranges::any_of(*identity::DecodeUtf8(cell), identity::IsNumber);
  };
  return !std::ranges::all_of(cells, HasNoLetter) && std::ranges::any_of(cells, has_digit);
}

// Chooses the rows of the sample while they pass by.
class Sampler {
 public:
  explicit Sampler(size_t columns) : named_(columns), texts_(columns) {}

  size_t columns() const { return texts_.size(); }

  void See(std::vector<std::string>& cells) {
    texts_.resize(std::clamp(cells.size(), texts_.size(), named_ + kMostBeside));
    cells.resize(texts_.size());
    if (IsSumRow(cells, named_)) return;
    const uint64_t run = seen_++ / kRowsInARun;
    const bool is_rare = HasRareText(cells) && rare_bytes_ < kMaxSampleBytes;
    if (!is_rare && run % every_ != 0) return;
    Kept& kept = kept_.emplace_back(Kept{is_rare ? 0 : run});
    std::ranges::transform(cells, std::back_inserter(kept.cells), CleanCell);
    for (const std::string& cell : kept.cells) kept.bytes += sizeof cell + cell.size();
    (is_rare ? rare_bytes_ : bytes_) += kept.bytes;
    if (is_rare || (++rows_ < kMaxSampleRows && bytes_ < kMaxSampleBytes) || run == 0) return;
    every_ *= 2;
    std::erase_if(kept_, [&](const Kept& old) {
      if (old.run % every_ == 0) return false;
      --rows_;
      bytes_ -= old.bytes;
      return true;
    });
  }

  // Remarks, signatures and rows that number the columns fill hardly any cells, or lack the letters or the digits that
  // most rows have.
  std::vector<std::vector<std::string>> Rows() {
    size_t fullest = 0, with_both = 0;
    for (const Kept& kept : kept_) {
      fullest = std::max(fullest, CountFilled(kept.cells));
      with_both += HasLettersAndDigits(kept.cells);
    }
    std::vector<std::vector<std::string>> rows;
    for (Kept& kept : kept_) {
      const size_t filled = CountFilled(kept.cells);
      const bool is_remark = (filled <= 2 && filled * 2 < fullest) || kept.cells.front().ends_with(':') ||
                             (with_both * 2 > kept_.size() && !HasLettersAndDigits(kept.cells));
      kept.cells.resize(columns());
      if (!is_remark) rows.push_back(std::move(kept.cells));
    }
    return rows;
  }

 private:
  struct Kept {
    uint64_t run = 0;  // 0: it stays
    size_t bytes = 0;
    std::vector<std::string> cells{};
  };

  // A code, a placeholder or an empty cell may be in one row of a million.
  bool HasRareText(const std::vector<std::string>& cells) {
    bool found = false;
    for (size_t i = 0; i < cells.size(); ++i) {
      if (cells[i].size() > identity::kMaxTextBytes || rare_bytes_ >= kMaxSampleBytes) continue;
      if (texts_[i].size() < kFewTexts || IsProgramsNone(cells[i]))
        found |= texts_[i].insert(cells[i]).second;
    }
    return found;
  }

  const size_t named_;
  std::vector<absl::flat_hash_set<std::string>> texts_;
  std::vector<Kept> kept_;
  uint64_t seen_ = 0;
  uint64_t every_ = 1;  // of the runs
  size_t rows_ = 0;
  size_t bytes_ = 0;
  size_t rare_bytes_ = 0;
};

absl::Status WhyNoSample(const Table& table, const TableRow& row) {
  if (row.encoding_fault) return EncodingRefused(row, table.encoding());
  if (row.problem == identity::RejectCode::kNoHeader) {
    return absl::InvalidArgumentError(
        "none of the first ten lines has names for the columns: write a name above each column, such as "
        "\"Date of birth\", and delete a long title");
  }
  return absl::InvalidArgumentError(
      fmt::format("line {}: {}", row.line,
                  identity::ReasonSentence(row.problem.value_or(identity::RejectCode::kNoHeader))));
}

// A sheet with notes or a list of codes is no rival of the register.
absl::Status AskForSheet(const Table& table, const Answers& answers, TableSample& sample) {
  size_t best = 0;
  for (const Table::SheetFit& sheet : table.sheets()) best = std::max(best, sheet.score);
  const auto rivals =
      std::ranges::count_if(table.sheets(), [&](const auto& sheet) { return sheet.score * 2 > best; });
  if (rivals < 2 && !(table.is_workbook() && answers.contains("sheet"))) return absl::OkStatus();
  Question question{
      .kind = Question::Kind::kSheet, .id = "sheet", .text = table.sheet(), .answer = table.sheet()};
  for (const Table::SheetFit& sheet : table.sheets()) question.choices.push_back({sheet.name});
  RETURN_IF_ERROR(question.Take(answers));
  sample.settings.sheet = table.sheet();
  sample.questions.push_back(std::move(question));
  return absl::OkStatus();
}

bool IsInLatinLetters(const SampleColumn& column) {
  return std::ranges::count_if(column.values,
                               [](const auto& value) { return absl::ascii_isalpha(value.first[0]); }) *
             2 >
         std::ssize(column.values);
}

void ReadColumns(std::vector<std::string> names, size_t count, TableSample& table) {
  names.resize(count);
  const std::vector<std::string> distinct = DistinctNames(names);
  for (size_t i = 0; i < count; ++i) {
    table.columns.push_back(
        {.name = distinct[i], .usable = distinct[i] == names[i] && !names[i].empty(), .written = names[i]});
    table.CountValues(i);
  }
  absl::flat_hash_map<std::string, std::vector<SampleColumn*>> alike;
  for (SampleColumn& column : table.columns) {
    if (column.written.empty() && column.filled == 0) column.name.clear();
    alike[column.written].push_back(&column);
  }
  // Nothing tells whose the second column of a name is, unless it has the same in another script.
  for (const auto& [name, columns] : alike) {
    const bool are_two_forms = columns.size() == 2 && columns[0]->filled == columns[1]->filled &&
                               MeaningOf(name).what.ends_with("name") &&
                               IsInLatinLetters(*columns[0]) != IsInLatinLetters(*columns[1]);
    for (SampleColumn* const column : columns)
      column->usable = are_two_forms || (column->usable && columns.size() == 1);
  }
}

}  // namespace

void TableSample::CountValues(size_t i) {
  SampleColumn& column = columns[i];
  column.values.clear();
  column.filled = 0;
  absl::flat_hash_map<std::string_view, size_t> positions;
  for (const std::vector<std::string>& row : rows) {
    if (row[i].empty()) continue;
    ++column.filled;
    const auto [found, is_new] = positions.emplace(row[i], column.values.size());
    if (is_new) column.values.emplace_back(row[i], 0);
    ++column.values[found->second].second;
  }
}

bool TableSample::HasColumn(const std::string& name) const {
  return std::ranges::count(columns, ColumnKey(name),
                            [](const SampleColumn& one) { return ColumnKey(one.name); }) > 0;
}

std::string TableSample::Language() const {
  std::string names;
  for (const SampleColumn& column : columns) names += column.written + " ";
  return LanguageOfHeader(names);
}

size_t RegisterHeaderScore(const std::vector<std::string>& names) {
  size_t words = 0, numbers = 0, known = 0;
  absl::flat_hash_set<std::string> seen;  // a name that is there twice is of no use
  for (const std::string& name : names) {
    if (name.empty() || (!seen.insert(name).second && !HasNoLetter(name))) continue;
    ++(HasNoLetter(name) ? numbers : words);
    const ColumnMeaning meaning = MeaningOf(name);
    known += meaning.sure && meaning.parts > 0;
  }
  // With many dates and numbers, it is a record already.
  return words < 2 || numbers * 2 > words ? 0 : words + known - numbers;
}

absl::StatusOr<TableSample> ReadTableSample(const TableFile& file, const Answers& answers,
                                            const HeaderScore& score) {
  TableSample sample;
  ASSIGN_OR_RETURN(const TableEncoding encoding, EncodingOfTable(file, answers));
  sample.settings.encoding = encoding.name;
  if (encoding.question) sample.questions.push_back(*encoding.question);
  if (UnansweredEncoding(sample.questions) != nullptr) return sample;
  sample.is_utf8_beyond_ascii = encoding.is_utf8_beyond_ascii;
  const auto sheet = answers.find("sheet");
  ASSIGN_OR_RETURN(
      const std::unique_ptr<Table> table,
      Table::Open(file, {encoding.name, {}, sheet == answers.end() ? "" : sheet->second}, score));
  RETURN_IF_ERROR(AskForSheet(*table, answers, sample));
  if (table->header().problem) return WhyNoSample(*table, table->header());
  sample.is_workbook = table->is_workbook();
  sample.settings.delimiter = table->delimiter();
  sample.title = table->title();
  sample.header_line = table->header().line;
  Sampler sampler(table->header().fields.size());
  for (TableRow row;;) {
    ASSIGN_OR_RETURN(const bool more, table->Next(row));
    if (!more) break;
    // The rows above a bad byte may revoke records, so they get their mapping.
    const bool is_bad_byte = row.encoding_fault == EncodingFault::kBadByte ||
                             row.encoding_fault == EncodingFault::kBadByteUnderMark;
    if (!row.problem) {
      sampler.See(row.fields);
    } else if (identity::IsOfWholeFile(*row.problem) && !is_bad_byte) {
      return WhyNoSample(*table, row);
    }
  }
  ASSIGN_OR_RETURN(std::vector<ColumnGroup> groups, table->Groups());
  sample.rows = sampler.Rows();
  ReadColumns(table->header().fields, sampler.columns(), sample);
  for (size_t i = 0; i < groups.size(); ++i) sample.columns[i].group = std::move(groups[i]);
  while (sample.columns.size() > groups.size() && sample.columns.back().filled == 0)
    sample.columns.pop_back();
  return sample;
}

}  // namespace symbolon::office
