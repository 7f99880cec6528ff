#pragma once
// The reader of tables that come without a mapping: people to look up, clerks and offices. It finds the encoding, the sheet
// and the header as a proposal does, checks cells as the importer does, and accounts for the columns that nobody uses.

#include <map>

#include "tables/proposal/table_sample.h"
#include "tables/spoilt_cell.h"
#include "tables/table/marked_rows.h"

namespace symbolon::office {

struct TableAccount {
  std::vector<std::string> unused{};    // the columns that have a text, but were not read
  std::vector<std::string> warnings{};  // the first 20; they quote nothing but placeholders
};

struct CheckedRow : TableRow {
  std::string fault;  // why the used cells cannot be read, without their texts; empty if they can
};

// Returns InvalidArgument with the options that answer the questions, if there are any.
absl::Status DemandAnswers(const std::vector<Question>& questions);

class ColumnReader {
 public:
  // `file` must outlive the result, and is read twice. Fails as ReadTableSample does.
  static absl::StatusOr<ColumnReader> Open(const TableFile& file, const Answers& answers,
                                           const HeaderScore& score);

  const TableSample& sample() const { return sample_; }
  // Has the cells of a column checked. Call it before the first row.
  void Use(size_t column, CellContent content);
  size_t used_columns() const { return used_.size(); }
  void Warn(std::string sentence);

  // Gives one trimmed field for each column of the sample. A line that lacks its last cells has a doubt, but no fault.
  // Returns false at the end, and InvalidArgument if the rest of the file cannot be read.
  absl::StatusOr<bool> Next(CheckedRow& row);

  // These two are complete after the last row. The columns are by position, and have their first few hundred texts.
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
