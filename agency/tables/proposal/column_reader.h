#pragma once
// Reads tables that have no mapping file: people to look up, clerks and offices. It detects the sheet and
// the header, checks cells for damage as an import does, and reports unused columns.

#include <map>

#include "tables/proposal/table_sample.h"
#include "tables/spoilt_cell.h"
#include "tables/table/marked_rows.h"

namespace symbolon::office {

// What the user is told after a table was read.
struct TableAccount {
  std::vector<std::string> unused{};  // the columns that have a text, but were not read
  // The first 20 warnings. They quote no cell values, except placeholders such as "NA".
  std::vector<std::string> warnings{};
};

struct CheckedRow : TableRow {
  // Why the used cells cannot be read, or empty if they can. The message quotes no cell values.
  std::string fault;
};

// Returns OK if there are no questions. Otherwise returns InvalidArgument, and lists the --answer options to add.
absl::Status DemandAnswers(const std::vector<Question>& questions);

class ColumnReader {
 public:
  // `file` must outlive the result, and is read twice. Fails with InvalidArgument if the file is not a table, exceeds a
  // limit, or has no header. While the sample's encoding is unanswered, the table has no columns, and no row can be read.
  static absl::StatusOr<ColumnReader> Open(const TableFile& file, const Answers& answers,
                                           const HeaderScore& score);

  const TableSample& sample() const { return sample_; }
  // Marks a column as used, so that Next checks its cells. Call it before the first row.
  void Use(size_t column, CellContent content);
  size_t used_columns() const { return used_.size(); }
  void Warn(std::string sentence);

  // Reads the next row, with one trimmed field for each column of the sample. If trailing cells are missing, it sets
  // `row.doubt`, but not `row.fault`. Returns false at the end, and InvalidArgument if the rest of the file is
  // unreadable.
  absl::StatusOr<bool> Next(CheckedRow& row);

  // Call these two after the last row. unused() maps the position of each unused column to its first few hundred texts.
  const std::map<size_t, SampleColumn>& unused() const { return unused_; }
  TableAccount Account() const;

 private:
  void WarnOf(uint64_t line, const std::string& place, identity::RejectCode reason);
  void CheckCell(size_t column, CheckedRow& row);
  void CountUnused(size_t column, const std::string& text);

  TableSample sample_;
  std::unique_ptr<Table> table_;
  std::map<size_t, CellContent> used_;
  std::map<size_t, SampleColumn> unused_;
  MarkedRows marked_;
  std::vector<std::string> warnings_;
};

}  // namespace symbolon::office
