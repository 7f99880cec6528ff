#pragma once
// Reads a table from a CSV file or an xlsx workbook, and detects the file type, the delimiter, the sheet and the header
// row. All code that reads tables uses this class.

#include <absl/status/statusor.h>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "identity/canonical/date.h"
#include "tables/table/column_groups.h"
#include "tables/table/column_names.h"
#include "tables/table/cut_line.h"
#include "tables/table/table_row.h"

namespace symbolon::office {

class Workbook;

// How many non-empty rows, such as a title, may precede the header.
inline constexpr size_t kMaxRowsAboveHeader = 9;
inline constexpr size_t kMaxRowsAboveHeaderOfForm = 30;

inline constexpr char kDelimiters[] = {',', ';', '\t', '|'};

// The declared settings of a file. They apply unless the file itself shows otherwise.
struct TableSettings {
  std::string encoding = "utf-8";  // "utf-8-sig", or a name that ICU knows
  std::optional<char> delimiter{};
  std::string sheet{};
  // Whether the file is a form: it has fill-in fields above the table, and any heading may span two rows.
  bool is_form = false;
  // The minimum width. A narrower table is padded with empty, unnamed columns.
  size_t columns = 0;
};

// Rates how much a row looks like the expected header, where 0 means not at all. The names are normalised by
// CanonicalText(), and are empty where that fails.
using HeaderScore = std::function<size_t(const std::vector<std::string>& names)>;

// Normalises a column name for comparison: letter case does not matter, and '_' is a space.
std::string ColumnKey(const std::string& name);

// Whether a file that begins with `start` is not CSV, but a workbook or another known kind of file.
bool IsBinaryFile(ByteView start);

// Reads one file. Not thread-safe.
class Table {
 public:
  struct SheetFit {
    std::string name;
    size_t score = 0;
  };

  // Reads up to the header. Each of the top rows is rated by `score`, both alone and joined with the row above, and the
  // first row with the highest score is the header. If no header is found, header().problem says why. Fails only if
  // `file.read` fails, or with InvalidArgument for an unknown encoding.
  static absl::StatusOr<std::unique_ptr<Table>> Open(const TableFile& file, const TableSettings& settings,
                                                     const HeaderScore& score);
  ~Table();
  Table(const Table&) = delete;
  Table& operator=(const Table&) = delete;

  // Returns the header row. Its fields are the normalised names that were passed to HeaderScore.
  const TableRow& header() const { return header_; }
  // Reads the next data row. Skips empty rows and repeated headers, and removes the apostrophes that escape formulas.
  // Unless `row.problem` is set, the row is as wide as the header; in a workbook it may be wider.
  absl::StatusOr<bool> Next(TableRow& row);

  // Starts reading the next table of a form that has several. `rows` holds the new header: the last one or two rows
  // that Next returned. The last row must have a score above 0.
  absl::Status BeginNextTable(std::vector<TableRow> rows, const HeaderScore& score);
  // Returns the lines directly below the header that only describe its columns (describing_row.h). Next skips them.
  const std::vector<uint64_t>& describing_lines() const { return describing_lines_; }
  // Returns the epoch of dates that are stored as serial day numbers.
  identity::DayCount days() const;

  // Returns each column's group headings, such as "Mother" above "Age". For a workbook with such headings, this reads
  // the whole sheet again.
  absl::StatusOr<std::vector<ColumnGroup>> Groups();
  // Returns the ranges of merged cells. Call it after the last row.
  std::span<const MergedCells> merged() const {
    return rows_ ? rows_->merged() : std::span<const MergedCells>();
  }

  // The text of the rows above the header.
  const std::string& title() const { return title_; }
  bool is_workbook() const { return workbook_ != nullptr; }
  char delimiter() const { return delimiter_; }
  // The encoding that was named for a text file.
  const std::string& encoding() const { return encoding_; }
  // The sheet that is read: TableSettings::sheet if it exists, or else the first sheet with the highest header score.
  const std::string& sheet() const { return sheet_; }
  // All visible sheets that have a header and a row below it.
  const std::vector<SheetFit>& sheets() const { return sheets_; }
  // All visible sheets with several rows, including the sheet that is read.
  const std::vector<std::string>& filled_sheets() const { return filled_sheets_; }

 private:
  // The first rows of a table, and the header that was found among them.
  struct Top;
  Table();
  absl::Status OpenText(const TableFile& file, std::string start, const TableSettings& settings,
                        const HeaderScore& score);
  absl::Status OpenWorkbook(const TableFile& file, const TableSettings& settings, const HeaderScore& score);
  absl::Status Begin(std::unique_ptr<RowSource> rows, const HeaderScore& score, bool is_form);

  std::unique_ptr<Workbook> workbook_;
  std::unique_ptr<RowSource> rows_;
  std::deque<TableRow> ahead_;  // rows that were read ahead while searching for the header
  std::string title_;
  std::vector<uint64_t> describing_lines_;
  TableRow header_;
  std::vector<std::string> header_row_;  // the header's lower row, if the header has two
  std::vector<TableRow> headings_;       // the rows of group headings, from the bottom up
  bool has_distant_headings_ = false;    // whether an empty row separates these headings from the header
  LastValues last_values_;
  char delimiter_ = ',';
  std::string encoding_;
  std::string sheet_;
  std::vector<SheetFit> sheets_;
  std::vector<std::string> filled_sheets_;
  size_t width_ = 0;  // the number of columns in the file's header
};

}  // namespace symbolon::office
