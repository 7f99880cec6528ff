#include "tables/table/table.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "base/status_macros.h"
#include "identity/canonical/text.h"
#include "tables/table/csv_reader.h"
#include "tables/table/describing_row.h"
#include "tables/table/encoding_check.h"
#include "tables/table/spreadsheet_text.h"
#include "tables/table/workbook.h"

namespace symbolon::office {
namespace {

constexpr size_t kStartBytes = size_t{256} * 1024;
constexpr size_t kMaxRowsOfHeadings = 2, kMaxDescribingRows = 5;
constexpr std::string_view kZipStart = "PK\x03\x04";

absl::StatusOr<std::string> StartOf(const TableFile& file) {
  std::string start(kStartBytes, '\0');
  size_t size = 0;
  for (size_t count = 1; count > 0 && size < start.size(); size += count) {
    ASSIGN_OR_RETURN(count, file.read(size, start.data() + size, start.size() - size));
  }
  start.resize(size);
  return start;
}

// The start that was read already, and then the rest of `file`. So a pipe is read only once.
ChunkSource StartAndRest(std::string start, TableFile file) {
  return [start = std::move(start), file = std::move(file), at = uint64_t{0}](
             char* buffer, size_t size) mutable -> absl::StatusOr<size_t> {
    ASSIGN_OR_RETURN(const size_t count,
                     at < start.size() ? start.copy(buffer, size, at) : file.read(at, buffer, size));
    at += count;
    return count;
  };
}

// Spreadsheets write empty rows above and below a table.
absl::StatusOr<bool> NextFilled(RowSource& rows, TableRow& row) {
  const auto is_empty = [](const std::string& cell) {
    return cell.find_first_not_of(" \t\x1A") == std::string::npos;  // DOS ends a file with 1A
  };
  do {
    ASSIGN_OR_RETURN(const bool more, rows.Next(row));
    if (!more) return false;
  } while (!row.problem && std::ranges::all_of(row.fields, is_empty));
  std::ranges::for_each(row.fields, RemoveFormulaEscape);
  return true;
}

std::string AsColumnName(const std::string& cell) {
  const identity::Canonical<Bytes> name = identity::CanonicalText(cell);
  return name.ok() ? *name : "";
}

std::vector<std::string> AsColumnNames(const TableRow& row) {
  std::vector<std::string> names;
  std::ranges::transform(row.fields, std::back_inserter(names), AsColumnName);
  return names;
}

// "Mother" stands above "Surname" and "Given names", in merged cells. Names that occur twice show such a header, and so do
// names that only the upper row has.
std::vector<std::string> WithRowAbove(std::vector<std::string> names, std::vector<std::string> above,
                                      bool is_form) {
  std::set<std::string> seen;
  const bool repeats = std::ranges::any_of(
      names, [&](const std::string& name) { return !name.empty() && !seen.insert(name).second; });
  // In a form, an empty cell above a name is enough: it is merged with the one before it.
  bool is_merged = false;
  bool has_upper_name = false;
  for (size_t i = 0; i < above.size(); ++i)
    has_upper_name |= !above[i].empty() && (i >= names.size() || names[i].empty());
  const bool may_be_merged = is_form || (has_upper_name && MayHaveHeadings(above) && MayHaveHeadings(names));
  for (size_t i = 0; may_be_merged && i < names.size(); ++i)
    is_merged |= !names[i].empty() && (i >= above.size() || above[i].empty());
  if (!repeats && !is_merged) return names;
  names.resize(std::max(names.size(), above.size()));
  above.resize(names.size());
  std::string group;
  for (size_t i = 0; i < names.size(); ++i) {
    if (!above[i].empty()) group = names[i].empty() ? "" : above[i] + " ";
    names[i] = names[i].empty() ? above[i] : AsColumnName(group + names[i]);
  }
  return names;
}

}  // namespace

// The first rows of a table, and which of them is its header.
struct Table::Top {
  std::deque<TableRow> rows;
  size_t header = 0;
  std::vector<std::string> names;
  size_t score = 0;

  static absl::StatusOr<Top> Read(RowSource& source, const HeaderScore& score_of, bool is_form,
                                  std::deque<TableRow> ahead = {}) {
    const size_t most_above = is_form ? kMaxRowsAboveHeaderOfForm : kMaxRowsAboveHeader;
    Top top;
    while (!ahead.empty() || top.rows.size() < std::max(most_above, top.header + kMaxDescribingRows) + 2) {
      TableRow row;
      if (ahead.empty()) {
        ASSIGN_OR_RETURN(const bool more, NextFilled(source, row));
        if (!more) break;
      } else {
        row = std::move(ahead.front());
        ahead.pop_front();
      }
      // A form may have a second table below the first.
      const bool may_be_header = !is_form || top.score == 0 || top.rows.size() == top.header + 1;
      if (!row.problem && top.rows.size() <= most_above && may_be_header) {
        const std::vector<std::string> alone = AsColumnNames(row);
        top.Try(alone, row, score_of);
        const std::vector<std::string> both =
            top.rows.empty() ? alone : WithRowAbove(alone, AsColumnNames(top.rows.back()), is_form);
        if (both != alone) top.Try(both, row, score_of);
      }
      top.rows.push_back(std::move(row));
    }
    return top;
  }

  // For the row that is read next.
  void Try(const std::vector<std::string>& candidate, const TableRow& row, const HeaderScore& score_of) {
    const size_t other = score_of(candidate);
    if (other <= score) return;
    // Instructions may use more of the known words than the headings above them.
    if (other < 2 * score && header < rows.size() && IsRowOfHints(row.fields)) return;
    score = other;
    header = rows.size();
    names = candidate;
  }

  bool HasRecords() const { return score > 0 && header + 1 < rows.size(); }

  // With the right delimiter, the rows are as wide as the header. Without a header, it at least shows a limit.
  std::tuple<size_t, size_t, bool> Rank() const {
    const auto is_as_wide = [&](const TableRow& row) {
      return score > 0 && row.fields.size() == rows[header].fields.size();
    };
    return {score, static_cast<size_t>(std::ranges::count_if(rows, is_as_wide)),
            !rows.empty() && rows.back().problem == identity::RejectCode::kTooManyColumns};
  }

  TableRow WhyNoHeader() const {
    TableRow why;
    why.line = 1;
    why.problem = identity::RejectCode::kEmptyFile;
    if (rows.empty()) return why;
    const std::optional<identity::RejectCode>& last = rows.back().problem;
    const TableRow& cause = last && identity::IsOfWholeFile(*last) ? rows.back() : rows.front();
    why.line = cause.line;
    why.problem = cause.problem.value_or(identity::RejectCode::kNoHeader);
    why.encoding_fault = cause.encoding_fault;
    return why;
  }
};

std::string ColumnKey(const std::string& name) {
  if (std::ranges::all_of(name, absl::ascii_isascii))
    return absl::StrReplaceAll(absl::AsciiStrToUpper(name), {{"_", " "}});
  const identity::Canonical<std::u32string> points = identity::DecodeUtf8(name);
  if (!points.ok()) return name;
  std::u32string key = identity::Nfc(identity::ToUpper(*points));
  std::ranges::replace(key, U'_', U' ');
  std::ranges::replace(key, U'İ', U'I');  // the Turkish capital of i
  return identity::EncodeUtf8(key);
}

bool IsBinaryFile(ByteView start) {
  // OLE holds xls files and encrypted workbooks. Then comes gzip. Some programs call a web page an xls file.
  constexpr std::string_view kStarts[] = {kZipStart, "\xD0\xCF\x11\xE0", "\x1F\x8B", "%PDF-",     "<html",
                                          "<HTML",   "<table",           "<TABLE",   "<!DOCTYPE", "<!doctype",
                                          "<?xml"};
  return std::ranges::any_of(kStarts, [&](std::string_view known) { return start.starts_with(known); });
}

Table::Table() = default;
Table::~Table() = default;

absl::StatusOr<std::unique_ptr<Table>> Table::Open(const TableFile& file, const TableSettings& settings,
                                                   const HeaderScore& score) {
  std::unique_ptr<Table> table(new Table());
  ASSIGN_OR_RETURN(std::string start, StartOf(file));
  absl::Status opened = start.starts_with(kZipStart) ? table->OpenWorkbook(file, settings, score)
                        : IsBinaryFile(start)        ? Rejected(identity::RejectCode::kOtherFileType)
                                              : table->OpenText(file, std::move(start), settings, score);
  table->width_ = table->header_.fields.size();
  if (table->width_ > 0) table->header_.fields.resize(std::max(table->width_, settings.columns));
  if (opened.ok()) return table;
  table->header_.line = 1;
  table->header_.problem = RejectOf(opened);
  if (!table->header_.problem) return opened;
  return table;
}

absl::Status Table::OpenText(const TableFile& file, std::string start, const TableSettings& settings,
                             const HeaderScore& score) {
  encoding_ = settings.encoding;
  // A wrong encoding would hide the header. CsvReader watches the rest of the file.
  header_.encoding_fault = FindContradiction(start, /*is_whole=*/start.size() < kStartBytes, encoding_);
  if (header_.encoding_fault) return Rejected(identity::RejectCode::kBadEncoding);
  std::vector<char> delimiters(std::begin(kDelimiters), std::end(kDelimiters));
  std::stable_partition(delimiters.begin(), delimiters.end(),
                        [&](char c) { return c == settings.delimiter; });
  std::optional<Top> best;
  for (const char delimiter : delimiters) {
    ASSIGN_OR_RETURN(TextDecoder decoder, TextDecoder::Create(encoding_));
    CsvReader trial(StartAndRest(start, FileOfBytes("")), std::move(decoder), delimiter);
    ASSIGN_OR_RETURN(Top top, Top::Read(trial, score, settings.is_form));
    if (best && top.Rank() <= best->Rank()) continue;
    best = std::move(top);
    delimiter_ = delimiter;
  }
  ASSIGN_OR_RETURN(TextDecoder decoder, TextDecoder::Create(encoding_));
  return Begin(
      std::make_unique<CsvReader>(StartAndRest(std::move(start), file), std::move(decoder), delimiter_),
      score, settings.is_form);
}

absl::Status Table::OpenWorkbook(const TableFile& file, const TableSettings& settings,
                                 const HeaderScore& score) {
  if (file.size == 0)
    return absl::InvalidArgumentError("a workbook cannot be read from a pipe: name its file");
  ASSIGN_OR_RETURN(workbook_, Workbook::Open(file));
  const Workbook::Sheet* chosen = &workbook_->sheets().front();
  std::tuple<bool, bool, size_t, bool> best;
  for (const Workbook::Sheet& sheet : workbook_->sheets()) {
    const bool is_named = ColumnKey(sheet.name) == ColumnKey(settings.sheet);
    if (sheet.hidden && !is_named) continue;
    ASSIGN_OR_RETURN(const Top top, Top::Read(*workbook_->Read(sheet), score, settings.is_form));
    // A sheet that cannot be read may be the one with the records.
    if (top.score == 0 && !top.rows.empty() && top.rows.back().problem)
      return Rejected(top.WhyNoHeader().problem.value_or(identity::RejectCode::kBadWorkbook));
    if (top.rows.size() > 1) filled_sheets_.push_back(sheet.name);
    if (top.HasRecords()) sheets_.push_back({sheet.name, top.score});
    const std::tuple rank(is_named, top.HasRecords(), top.score, !top.rows.empty());
    if (rank <= best) continue;
    best = rank;
    chosen = &sheet;
  }
  sheet_ = chosen->name;
  return Begin(workbook_->Read(*chosen), score, settings.is_form);
}

absl::Status Table::Begin(std::unique_ptr<RowSource> rows, const HeaderScore& score, bool is_form) {
  ASSIGN_OR_RETURN(Top top, Top::Read(*rows, score, is_form, std::exchange(ahead_, {})));
  if (top.score == 0) {
    header_ = top.WhyNoHeader();
    return absl::OkStatus();
  }
  header_.line = top.rows[top.header].line;
  header_.fields = std::move(top.names);
  header_row_ = AsColumnNames(top.rows[top.header]);
  for (size_t i = 0; i < top.header; ++i) {
    for (const std::string& cell : AsColumnNames(top.rows[i])) title_ += cell.empty() ? "" : cell + " ";
  }
  for (size_t i = top.header; i > 0 && headings_.size() < kMaxRowsOfHeadings; --i) {
    TableRow above = top.rows[i - 1];
    uint64_t next_line = above.line + 1;
    for (const std::string& cell : above.fields)
      next_line += is_workbook() ? 0 : std::ranges::count(cell, '\n');
    above.fields = AsColumnNames(above);
    const bool is_distant = i == top.header && next_line + 1 == top.rows[i].line;
    if ((next_line != top.rows[i].line && !is_distant) || !MayHaveHeadings(above.fields)) break;
    has_distant_headings_ |= is_distant;
    headings_.push_back(std::move(above));
  }
  ahead_ = std::move(top.rows);
  ahead_.erase(ahead_.begin(), ahead_.begin() + static_cast<std::ptrdiff_t>(top.header + 1));
  describing_lines_.clear();
  while (!ahead_.empty() && describing_lines_.size() < kMaxDescribingRows && !ahead_.front().problem &&
         DescribesColumns(ahead_.front().fields, header_.fields)) {
    // In a form, an empty table may be followed by the header of another.
    const uint64_t above = describing_lines_.empty() ? header_.line : describing_lines_.back();
    const bool is_apart = !describing_lines_.empty() || (is_workbook() && ahead_.front().line > above + 1);
    if (is_form && is_apart && !IsRowOfHints(ahead_.front().fields) &&
        score(AsColumnNames(ahead_.front())) > 0)
      break;
    describing_lines_.push_back(ahead_.front().line);
    ahead_.pop_front();
  }
  rows_ = std::move(rows);
  return absl::OkStatus();
}

absl::Status Table::BeginNextTable(std::vector<TableRow> rows, const HeaderScore& score) {
  for (TableRow& row : rows) row.problem.reset();  // Its width may differ from that of the last table.
  ahead_.insert(ahead_.begin(), rows.begin(), rows.end());
  headings_.clear();
  RETURN_IF_ERROR(Begin(std::move(rows_), score, /*is_form=*/true));
  width_ = header_.fields.size();
  return absl::OkStatus();
}

identity::DayCount Table::days() const {
  return is_workbook() ? workbook_->days() : identity::DayCount::kExcel1900;
}

absl::StatusOr<std::vector<ColumnGroup>> Table::Groups() {
  std::vector<ColumnGroup> groups(header_.fields.size());
  for (size_t i = 0; i < std::min(groups.size(), header_row_.size()); ++i) groups[i].own = header_row_[i];
  // A sheet names its merged cells after its last row.
  std::unique_ptr<RowSource> whole;
  if (is_workbook() && !headings_.empty()) {
    whole = workbook_->Read(*std::ranges::find(workbook_->sheets(), sheet_, &Workbook::Sheet::name));
    TableRow row;
    for (bool more = true; more;) {
      ASSIGN_OR_RETURN(more, whole->Next(row));
    }
  }
  for (const TableRow& above : headings_)
    AddHeadings(above.fields, above.line, whole ? whole->merged() : std::span<const MergedCells>(), groups);
  for (ColumnGroup& group : groups) group.is_distant = has_distant_headings_;
  return groups;
}

absl::StatusOr<bool> Table::Next(TableRow& row) {
  const size_t columns = header_.fields.size();
  // Reports have it on each page, and joined files with a byte order mark.
  const auto is_header = [&] {
    const auto holds = [](const std::string& cell, const std::string& name) { return cell.contains(name); };
    return !row.problem && std::ranges::equal(row.fields, header_row_, holds) &&
           AsColumnNames(row) == header_row_;
  };
  do {
    if (ahead_.empty()) {
      ASSIGN_OR_RETURN(const bool more, rows_ == nullptr ? false : NextFilled(*rows_, row));
      if (!more) return false;
    } else {
      row = std::move(ahead_.front());
      ahead_.pop_front();
    }
  } while (is_header());
  if (row.problem) return true;
  if (!is_workbook() && row.fields.size() != width_) {
    row.problem = identity::RejectCode::kWrongColumnCount;
    return true;
  }
  if (!is_workbook() && !row.doubt) last_values_.Add(row.fields.back());
  if (!is_workbook() && row.doubt && !last_values_.LooksCut(row.fields.back())) row.doubt.reset();
  row.fields.resize(std::max(columns, row.fields.size()));
  return true;
}

}  // namespace symbolon::office
