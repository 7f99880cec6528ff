#pragma once
// A table in a CSV file or an xlsx workbook. The file itself tells its type, its delimiter, its sheet and the row with
// the names of the columns. Everything that reads a table reads it through this class.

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

// A title may stand above the names of the columns. Empty rows do not count.
inline constexpr size_t kMaxRowsAboveHeader = 9;
inline constexpr size_t kMaxRowsAboveHeaderOfForm = 30;

inline constexpr char kDelimiters[] = {',', ';', '\t', '|'};

// The declared settings of a file. They apply unless the file itself shows otherwise.
struct TableSettings {
  std::string encoding = "utf-8";  // "utf-8-sig", or a name that ICU knows
  std::optional<char> delimiter{};
  std::string sheet{};
  bool is_form = false;  // it has boxes above the table, and any heading may take two rows
  size_t columns = 0;    // a narrower table gets empty columns without a name
};

// How much a row looks like the header that is expected; 0: not at all. The names are as CanonicalText() gives them,
// and empty where it gives none.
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

  // Reads as far as the header: the first of the top rows that has the highest score, alone or with the row above it. If
  // there is none, header() has the problem. An error comes from the file's `read`, or is InvalidArgument for an encoding
  // that is not known.
  static absl::StatusOr<std::unique_ptr<Table>> Open(const TableFile& file, const TableSettings& settings,
                                                     const HeaderScore& score);
  ~Table();
  Table(const Table&) = delete;
  Table& operator=(const Table&) = delete;

  // Its fields are the names that HeaderScore got.
  const TableRow& header() const { return header_; }
  // Reads the next row below the header. Empty rows and repetitions of the header are skipped, and text marks
  // (spreadsheet_text.h) removed. A row without a problem is as wide as the header, or wider in a workbook.
  absl::StatusOr<bool> Next(TableRow& row);

  // Goes on with a further table of a form. `rows` are the last one or two rows that Next has read, and the last has a score.
  absl::Status BeginNextTable(std::vector<TableRow> rows, const HeaderScore& score);
  // Returns the lines directly below the header that only describe its columns (describing_row.h). Next skips them.
  const std::vector<uint64_t>& describing_lines() const { return describing_lines_; }
  // Tells from which day a date counts that is written as a number.
  identity::DayCount days() const;

  // Returns the group headings of each column. For a workbook with headings, this reads the whole sheet once more.
  absl::StatusOr<std::vector<ColumnGroup>> Groups();
  // Returns the ranges of merged cells. Call it after the last row.
  std::span<const MergedCells> merged() const {
    return rows_ ? rows_->merged() : std::span<const MergedCells>();
  }

  // The text of the rows above the header.
  const std::string& title() const { return title_; }
  bool is_workbook() const { return workbook_ != nullptr; }
  char delimiter() const { return delimiter_; }
  // The sheet that is read: the one of the settings if the workbook has it, else the first with the highest score.
  const std::string& sheet() const { return sheet_; }
  // All visible sheets that have a header and a row below it.
  const std::vector<SheetFit>& sheets() const { return sheets_; }
  // All visible sheets with several rows, also the one that is read.
  const std::vector<std::string>& filled_sheets() const { return filled_sheets_; }

 private:
  struct Top;
  Table();
  absl::Status OpenText(const TableFile& file, std::string start, const TableSettings& settings,
                        const HeaderScore& score);
  absl::Status OpenWorkbook(const TableFile& file, const TableSettings& settings, const HeaderScore& score);
  absl::Status Begin(std::unique_ptr<RowSource> rows, const HeaderScore& score, bool is_form);

  std::unique_ptr<Workbook> workbook_;
  std::unique_ptr<RowSource> rows_;
  std::deque<TableRow> ahead_;  // read in search of the header
  std::string title_;
  std::vector<uint64_t> describing_lines_;
  TableRow header_;
  std::vector<std::string> header_row_;  // its last row, if it has two
  std::vector<TableRow> headings_;       // the rows above that, from below
  bool has_distant_headings_ = false;    // an empty row stands between
  LastValues last_values_;
  char delimiter_ = ',';
  std::string sheet_;
  std::vector<SheetFit> sheets_;
  std::vector<std::string> filled_sheets_;
  size_t width_ = 0;  // the number of columns in the file's header
};

}  // namespace symbolon::office
